export * from './disk-mirror.js';
export * from './trace-invariants.js';
