import { describe, expect, it } from 'vitest';
import { Scheduler } from '../../util/index.js';
import { sleepCheckIntervalMs } from '../limits.js';
import { ClusterClock } from './cluster-clock.js';
import { SleepDetector } from './sleep-detector.js';

/** Creates a detector on a machine whose monotonic clock stops during sleep, so that only the date advances. */
function createDetector() {
  const scheduler = new Scheduler();
  let sleptMs = 0;
  const machineClock = { ...scheduler.clock(() => true), dateMs: () => scheduler.nowMs + sleptMs };
  const sleeps: number[] = [];
  const detector = new SleepDetector(machineClock, new ClusterClock(machineClock), (byMs) =>
    sleeps.push(byMs),
  );
  const run = (ms: number): void => scheduler.advanceTo(scheduler.nowMs + ms);
  const sleep = (ms: number): void => {
    sleptMs += ms;
    run(sleepCheckIntervalMs);
  };
  return { detector, sleeps, run, sleep };
}

describe('sleep detection', () => {
  it('reports each sleep at the next periodic check, and does not mistake idle time for sleep', () => {
    const { detector, sleeps, run, sleep } = createDetector();
    detector.reset(true);
    run(10_000);
    for (const ms of [5_000, 7_000]) sleep(ms);
    expect(sleeps).toEqual([5_000 + sleepCheckIntervalMs, 7_000 + sleepCheckIntervalMs]);
  });

  it('ignores the time before a reset', () => {
    const { detector, sleeps, run, sleep } = createDetector();
    sleep(5_000);
    detector.reset(true);
    run(1_000);
    expect(sleeps).toEqual([]);
  });

  it.each<[string, (detector: SleepDetector) => void]>([
    ['stopped', (detector) => detector.stop()],
    ['reset to inactive', (detector) => detector.reset(false)],
  ])('makes no periodic checks after it is %s', (_, end) => {
    const { detector, sleeps, sleep } = createDetector();
    detector.reset(true);
    end(detector);
    sleep(5_000);
    expect(sleeps).toEqual([]);
  });
});
