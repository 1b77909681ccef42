export * from './byzantine.js';
export {
  ByzantineAdversary,
  type ByzantineAdversaryOptions,
  type DelayedMessage,
  type InjectedMessage,
} from './byzantine-adversary.js';
export * from './faults.js';
export {
  type ByzantineSpec,
  type ByzantineStrategy,
  byzantineStrategies,
  getSupportedStrategies,
} from './strategies.js';
export * from './table.js';
