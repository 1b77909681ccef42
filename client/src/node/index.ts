export {
  type IdentityClaim,
  claimIdentity,
  createIdentity,
  createObserverIdentity,
  type UnclaimedIdentity,
} from './identity/claim.js';
export { forgetIdentity, listStoredIdentities } from './identity/kept.js';
export { nodeIdOf, verify } from './keys/index.js';
export {
  type InputsOutcome,
  NodeHandle,
  type NodeListener,
  type RequestOutcome,
  type WorkerEvents,
  type WorkerPort,
} from './lab.js';
export type { NodeFailure } from './worker/messages.js';
export type { TraceChunk } from './worker/trace-writer.js';
