export * from '../../../../checkers/src/raft/test/checker-harness.js';
export * from './cluster.js';
export * from './membership.js';
export * from './message-builders.js';
export * from './server.js';
