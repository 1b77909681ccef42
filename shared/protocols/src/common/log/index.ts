/** Building blocks shared by the replicated-log protocols. */
export * from './apply-state.js';
export * from './ballots.js';
export * from './durability.js';
export * from './log.js';
export * from './reads.js';
export * from './staggered-timeout.js';
