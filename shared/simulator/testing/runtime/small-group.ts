/**
 * PBFT options with small limits, so that a test reaches checkpoints, the high watermark and view changes
 * within a few hundred steps.
 */
export const smallPbftOptions = {
  checkpointInterval: 4,
  window: 8,
  requestsPerBatchMax: 4,
  oneEntryPerCommand: false,
  viewTimeoutMs: 200,
  viewTimeoutMaxMs: 800,
  statusMs: 50,
  retryMinMs: 100,
  retryMaxMs: 500,
} as const;
