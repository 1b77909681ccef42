import type { TraceEvent } from '@quorate/runtime/trace';
import { expect, test } from 'vitest';
import { TraceBuffer } from './trace-buffer.js';

const envelope = {
  node: 'a',
  incarnation: 1,
  count: 1,
  run: 'r',
  instance: 'server',
  clock: 1,
  atMs: 1,
  seq: 1,
};
const started = (wallMs: number): TraceEvent => ({ ...envelope, wallMs, type: 'started', recovered: false });
const timerFired = (wallMs: number): TraceEvent => ({ ...envelope, wallMs, type: 'timerFired', timer: 't' });

test('returns events in chronological order, although nodes emit overlapping batches', () => {
  const buffer = new TraceBuffer();
  buffer.append([started(2), timerFired(5)]);
  const copy = buffer.copy();
  buffer.append([timerFired(3), started(6)]);
  buffer.append([started(1), started(4)]);
  expect(buffer.all.map(({ wallMs }) => wallMs)).toEqual([1, 2, 3, 4, 5, 6]);
  expect(copy.all.map(({ wallMs }) => wallMs)).toEqual([2, 5]);
});

test.each([
  ['message events', timerFired, started],
  ['other events', started, timerFired],
])('too many %s displace only the oldest of their own kind', (_kind, frequent, rare) => {
  const buffer = new TraceBuffer();
  buffer.append([rare(0), ...Array.from({ length: 120_001 }, (_, i) => frequent(i + 1))]);
  buffer.append([frequent(120_002)]);
  expect(buffer.all.slice(0, 2)).toEqual([rare(0), frequent(30_001)]);
  expect(buffer.all.length).toBe(90_003);
});
