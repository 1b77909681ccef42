export type { Lane } from '../framing/index.js';
export { createPageMesh } from './browser/page-mesh.js';
export { browserPorts } from './browser/ports.js';
export { browserScheduler } from './browser/scheduler.js';
export { SignalingClient } from './browser/signaling.js';
export { SignalingError, type SignalingErrorCode, transientErrorCodes } from './browser/signaling-error.js';
export { simplePeerConnections } from './browser/simple-peer-connection.js';
export type { Connection, ConnectionEvents } from './connection.js';
export type { IdentityPort } from './identity.js';
export { Listeners } from './listeners.js';
export { createMesh } from './mesh.js';
export { PeerRateLimiter } from './peer-rate-limiter.js';
export type { PacketPort } from './relay/ports.js';
export { parseConnectionSignal } from './signals.js';
export type {
  LinkInfo,
  LinkState,
  Mesh,
  MeshListener,
  ProofProblem,
  Scheduler,
  SendOutcome,
  SignalPort,
  SignalRoute,
  Tampering,
} from './types.js';
