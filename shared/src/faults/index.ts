export * from './byzantine.js';
export * from './faults.js';
export { ByzantineAdversary, type ByzantineAdversaryOptions, type InjectedMessage, type DelayedMessage } from './liar.js';
export { type ByzantineSpec, type ByzantineStrategy, byzantineStrategies, supportedStrategies } from './strategies.js';
export * from './table.js';
