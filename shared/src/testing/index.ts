export * from './format-effects.js';
export * from './malformed.js';
export * from './options-table.js';
export { bytes, deliveredBroadcasts, ProcessHarness, sentMessages } from './process-harness.js';
