import type { RuntimeOptions } from '../runtime.js';

/** The trace flush interval and rate limits of a live runtime at normal speed. */
export const realTimeTraceOptions = {
  /**
   * Viewers cannot follow millisecond messages anyway, and every batch competes with protocol traffic: it
   * goes from each node to every other through the same main threads.
   */
  traceEveryMs: 200,
  /**
   * Limits a node to about a hundred droppable events per second, beyond which the screen shows a summary.
   * Every tab in the room decodes, validates and draws each event.
   */
  traceLimits: {
    eventsPerSecond: 120,
    eventsBurst: 240,
    bytesPerSecond: 32 * 1024,
    bytesBurst: 64 * 1024,
    maxMergedBatches: 64,
  },
} as const satisfies Partial<RuntimeOptions>;
