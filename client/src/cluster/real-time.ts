import type { Scheduler } from '../net/index.js';

/**
 * Interval between advances of the simulation's clock. It is shorter than a frame, to keep animations smooth.
 */
const tickMs = 8;
const stepMs = 5;
/** Maximum time that the simulation catches up on after the tab was hidden or the machine slept. */
const maxCatchUpMs = 100;
/**
 * CPU budget per tick, which keeps the page responsive. A simulation that needs more runs slower than real
 * time.
 */
const maxWorkPerTickMs = 6;

/**
 * Calls `advance` periodically so that virtual time follows real time and never runs ahead of it.
 * Returns a function that stops the calls.
 */
export function runInRealTime(
  real: Pick<Scheduler, 'now' | 'after'>,
  advance: (ms: number) => void,
): () => void {
  let lastMs = real.now();
  let stop: () => void;
  const tick = (): void => {
    stop = real.after(tickMs, tick);
    const nowMs = real.now();
    let dueMs = Math.min(nowMs - lastMs, maxCatchUpMs);
    lastMs = nowMs;
    for (; dueMs > 0 && real.now() - nowMs < maxWorkPerTickMs; dueMs -= stepMs)
      advance(Math.min(stepMs, dueMs));
  };
  stop = real.after(tickMs, tick);
  return () => stop();
}
