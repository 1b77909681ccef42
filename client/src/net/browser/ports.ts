import type { MeshDependencies } from '../mesh/mesh.js';
import type { Scheduler } from '../types.js';
import { createSimplePeerConnectionFactory } from './simple-peer-connection.js';

/** The `Scheduler` for a real page, based on the monotonic `performance.now()` clock. */
export const browserScheduler: Scheduler = {
  now: () => performance.now(),
  dateMs: () => Date.now(),
  after: (delayMs, run) => {
    const timer = setTimeout(run, delayMs);
    return () => clearTimeout(timer);
  },
  soon: (run) => queueMicrotask(run),
};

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
