import type { Scheduler } from '../net/index.js';

const tickMs = 20;
const stepMs = 5;
/** Maximum time that the simulation catches up on after the tab was hidden or the machine slept. */
const maxCatchUpMs = 100;
/**
 * CPU budget per tick, which keeps the page responsive. A simulation that needs more runs slower than real
 * time.
 */
const maxWorkPerTickMs = 12;

/**
 * Calls `advance` periodically so that virtual time follows real time and never runs ahead of it. `advance`
 * may be asynchronous. Returns a function that stops the calls.
 */
export function runInRealTime(
  real: Pick<Scheduler, 'now' | 'after'>,
  advance: (ms: number) => void | Promise<void>,
): () => void {
  let lastMs = real.now();
  let stop: () => void;
  const tick = async (): Promise<void> => {
    stop = real.after(tickMs, tick);
    const nowMs = real.now();
    let dueMs = Math.min(nowMs - lastMs, maxCatchUpMs);
    lastMs = nowMs;
    for (; dueMs > 0 && real.now() - nowMs < maxWorkPerTickMs; dueMs -= stepMs) {
      const passing = advance(Math.min(stepMs, dueMs));
      if (passing !== undefined) await passing;
    }
  };
  stop = real.after(tickMs, tick);
  return () => stop();
}

/** Runs an asynchronous task repeatedly, waiting `ms` between runs so that they never overlap. */
export function repeatEvery(real: Pick<Scheduler, 'after'>, ms: number, run: () => Promise<void>): void {
  const next = async (): Promise<void> => {
    await run();
    real.after(ms, next);
  };
  real.after(ms, next);
}
