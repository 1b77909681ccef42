export * from './client.js';
export * from './cluster.js';
export * from './message-builders.js';
export * from './transcript.js';
