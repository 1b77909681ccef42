export {
  type Claim,
  claimIdentity,
  createIdentity,
  createVisitor,
  type FreshIdentity,
} from './identity/claim.js';
export { forgetIdentity, keptIdentities } from './identity/kept.js';
export { nodeIdOf, verify } from './keys/index.js';
export {
  type InputsOutcome,
  Lab,
  type LabListener,
  type LabOutcome,
  type WorkerEvents,
  type WorkerPort,
} from './lab.js';
export type { NodeFailure } from './worker/messages.js';
export type { TraceChunk } from './worker/trace-writer.js';
