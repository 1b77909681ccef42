import type { RuntimeOptions } from '../runtime.js';

/** The trace flush interval and rate limits of a live runtime at normal speed. */
export const realTimeTraceOptions = {
  /**
   * Interval between trace batches, in ms. A shorter one would not help viewers, and every batch competes
   * with protocol traffic because each node sends it to all others.
   */
  traceEveryMs: 200,
  /**
   * Rate limits that allow each node about a hundred non-essential trace events per second. Beyond that, the
   * UI shows a summary. The limits are needed because every tab in the room decodes, validates and draws each
   * event.
   */
  traceLimits: {
    eventsPerSecond: 120,
    eventsBurst: 240,
    bytesPerSecond: 32 * 1024,
    bytesBurst: 64 * 1024,
    maxMergedBatches: 64,
  },
} as const satisfies Partial<RuntimeOptions>;
