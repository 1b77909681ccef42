export {
  claimIdentity,
  createIdentity,
  createObserverIdentity,
  getNextNumberedName,
  type IdentityClaim,
  type UnclaimedIdentity,
} from './identity/claim.js';
export { forgetIdentity, listStoredIdentities } from './identity/store.js';
export { deriveNodeId, verifySignature } from './keys/index.js';
export {
  NodeHandle,
  type NodeListener,
  type NodeWorkerCallbacks,
  type NodeWorkerConnection,
  type RequestOutcome,
} from './node-handle.js';
export type { NodeSettings } from './node-settings.js';
export type { NodeFailure } from './worker/messages.js';
export type { TraceChunk } from './worker/trace-writer.js';
