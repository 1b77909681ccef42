export * from './checker-harness.js';
export * from './cluster.js';
export * from './membership.js';
export * from './server.js';
