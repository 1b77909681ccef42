export {
  claimIdentity,
  createIdentity,
  createObserverIdentity,
  type IdentityClaim,
  type UnclaimedIdentity,
} from './identity/claim.js';
export { forgetIdentity, listStoredIdentities } from './identity/stored-identities.js';
export { nodeIdOf, verify } from './keys/index.js';
export {
  type InputsOutcome,
  NodeHandle,
  type NodeListener,
  type RequestOutcome,
  type WorkerEvents,
  type WorkerPort,
} from './node-handle.js';
export type { NodeFailure } from './worker/messages.js';
export type { TraceChunk } from './worker/trace-writer.js';
