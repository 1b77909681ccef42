export * from './format-effects.js';
export * from './messages.js';
export * from './process-harness.js';
