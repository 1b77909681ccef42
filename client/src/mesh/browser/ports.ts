import type { MeshPorts } from '../mesh.js';
import { browserScheduler } from './scheduler.js';
import { simplePeerConnections } from './simple-peer-connection.js';

/**
 * Returns the browser implementation of `MeshPorts`. `iceServers` is called for each new link, because TURN
 * credentials expire.
 */
export function browserPorts(iceServers: () => readonly RTCIceServer[]): MeshPorts {
  return {
    connect: simplePeerConnections(iceServers),
    scheduler: browserScheduler,
    random: Math.random,
    page: window,
  };
}
