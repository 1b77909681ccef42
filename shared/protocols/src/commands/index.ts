export * from './batch.js';
export * from './bounds.js';
export * from './chat.js';
export * from './command.js';
export * from './envelope.js';
