export * from './group.js';
export * from './message-builders.js';
export * from './test-client.js';
export * from './transcript.js';
