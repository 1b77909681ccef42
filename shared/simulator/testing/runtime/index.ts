export * from './builders.js';
export * from './builders.js';
export * from './builders.js';
export * from './runtime-harness.js';
export * from './toy-protocol.js';
export * from './toy-protocol.js';
