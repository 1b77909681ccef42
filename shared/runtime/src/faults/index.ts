export * from './byzantine.js';
export { ByzantineAdversary } from './byzantine-adversary.js';
export * from './faults.js';
export * from './manual-adversary.js';
export * from './manual-play.js';
export {
  flipLastBit,
  type KnownRequest,
  type ManualMessageBuilder,
  type ManualMessageContext,
  type MessageMutator,
  type MutationContext,
  type MutationKind,
  type RunnableProtocol,
} from './message-mutator.js';
export * from './parse-fault.js';
export * from './strategies.js';
export * from './table.js';
