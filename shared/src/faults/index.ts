export * from './byzantine.js';
export {
  ByzantineAdversary,
  type DelayedMessage,
} from './byzantine-adversary.js';
export * from './faults.js';
export {
  type ByzantineSpec,
  type ByzantineStrategy,
  byzantineStrategies,
  getSupportedStrategies,
} from './strategies.js';
export * from './table.js';
