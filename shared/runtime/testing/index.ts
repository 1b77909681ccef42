export * from './cluster-node.js';
export * from './manual-cluster.js';
export * from './mutation-context.js';
