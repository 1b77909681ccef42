import type { MeshDependencies } from '../mesh/mesh.js';
import { browserScheduler } from './scheduler.js';
import { createSimplePeerConnectionFactory } from './simple-peer-connection.js';

/**
 * Returns the browser implementation of `MeshDependencies`. `iceServers` is called for each new link, because
 * TURN credentials expire.
 */
export function createBrowserMeshDependencies(iceServers: () => readonly RTCIceServer[]): MeshDependencies {
  return {
    connect: createSimplePeerConnectionFactory(iceServers),
    scheduler: browserScheduler,
    random: Math.random,
    page: window,
  };
}
