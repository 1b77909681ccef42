export * from './builders.js';
export * from './runtime-harness.js';
export * from './small-group.js';
export * from './toy-protocol.js';
export * from './toy-stack.js';
export * from './with-process.js';
