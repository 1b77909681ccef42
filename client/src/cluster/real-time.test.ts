import { expect, test } from 'vitest';
import { VirtualClock } from '../../testing/net/virtual-network.js';
import { runInRealTime } from './real-time.js';

test('advances virtual time in step with real time, and catches up by at most 100 ms after the machine has slept', () => {
  const real = new VirtualClock();
  const sim = new VirtualClock();
  const stop = runInRealTime(real, (ms) => sim.advance(ms));
  real.advance(1_000);
  expect(sim.now()).toBe(1_000);
  real.advance(60_000, true);
  expect(sim.now()).toBe(1_100);
  stop();
  real.advance(1_000);
  expect(sim.now()).toBe(1_100);
});

test('slows the simulation instead of blocking the page on a slow machine', () => {
  let nowMs = 0;
  let due = (): void => undefined;
  const real = {
    now: () => nowMs,
    after: (_delayMs: number, run: () => void) => {
      due = run;
      return () => undefined;
    },
  };
  let simulatedMs = 0;
  runInRealTime(real, (ms) => {
    simulatedMs += ms;
    nowMs += 4 * ms;
  });
  for (let tick = 0; tick < 10; tick += 1) {
    nowMs += 20;
    const beganMs = nowMs;
    due();
    expect(nowMs - beganMs).toBe(20);
  }
  expect(simulatedMs).toBe(50);
});
