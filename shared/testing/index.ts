export * from './format-effects.js';
export * from './malformed.js';
export * from './options-table.js';
export {
  encodeTestPayload,
  extractDeliveredBroadcasts,
  extractSentMessages,
  ProcessHarness,
} from './process-harness.js';
