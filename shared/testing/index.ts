export type { InFlightMessage, TestStore } from './cluster-node.js';
export * from './format-effects.js';
export * from './manual-cluster.js';
export * from './messages.js';
export * from './process-harness.js';
