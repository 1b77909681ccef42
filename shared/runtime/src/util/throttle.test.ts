import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Throttle } from './throttle.js';

const timers = { after: (ms: number, run: () => void) => setTimeout(run, ms) };

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test('runs the first request immediately and merges the following ones into one call', () => {
  const run = vi.fn();
  const throttle = new Throttle(run, () => 200, timers);
  for (let i = 0; i < 50; i += 1) throttle.request();
  expect(run).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(199);
  expect(run).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(1);
  expect(run).toHaveBeenCalledTimes(2);
  vi.advanceTimersByTime(1_000);
  expect(run).toHaveBeenCalledTimes(2);
  throttle.request();
  expect(run).toHaveBeenCalledTimes(3);
});

test('defers a call that is requested from inside the throttled callback', () => {
  let runs = 0;
  const throttle = new Throttle(
    () => {
      runs += 1;
      if (runs === 1) throttle.request();
      if (runs === 2) throw new Error('broken');
    },
    () => 200,
    timers,
  );
  throttle.request();
  expect(runs).toBe(1);
  expect(() => vi.advanceTimersByTime(200)).toThrow('broken');
  vi.advanceTimersByTime(200);
  throttle.request();
  expect(runs).toBe(3);
});

test('allows a burst after a quiet period, but no higher sustained rate', () => {
  const run = vi.fn();
  const throttle = new Throttle(
    run,
    () => 200,
    timers,
    () => 3,
  );
  for (let ms = 0; ms < 1_000; ms += 1) {
    throttle.request();
    vi.advanceTimersByTime(1);
  }
  expect(run).toHaveBeenCalledTimes(3 + 5);
  vi.advanceTimersByTime(600);
  for (let i = 0; i < 50; i += 1) throttle.request();
  expect(run).toHaveBeenCalledTimes(3 + 5 + 3);
});

test('waits only one interval after the burst has shrunk', () => {
  const [run, burst] = [vi.fn(), vi.fn(() => 6)];
  const throttle = new Throttle(run, () => 200, timers, burst);
  for (let i = 0; i < 7; i += 1) throttle.request();
  burst.mockReturnValue(1);
  vi.advanceTimersByTime(200);
  expect(run).toHaveBeenCalledTimes(7);
});
