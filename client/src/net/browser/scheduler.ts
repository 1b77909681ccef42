import type { Scheduler } from '../types.js';

/** The `Scheduler` for a real page, based on the monotonic `performance.now()` clock. */
export const browserScheduler: Scheduler = {
  now: () => performance.now(),
  dateMs: () => Date.now(),
  after: (delayMs, run) => {
    const timer = setTimeout(run, delayMs);
    return () => clearTimeout(timer);
  },
  soon: (run) => queueMicrotask(run),
};
