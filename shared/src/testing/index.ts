export * from './options-table.js';
export { bytes, deliveredBroadcasts, ProcessHarness, sentMessages } from './solo.js';
export * from './spoilt.js';
export * from './told.js';
