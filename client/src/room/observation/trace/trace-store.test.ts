import { encodeTraceEvents } from '@quorate/runtime/wire';
import { expect, test } from 'vitest';
import type { TraceChunk } from '../../../node/index.js';
import { initialTraceCursor, TraceStore } from './trace-store.js';

const megabyte = 1024 * 1024;
const chunk = (incarnation: number, number: number, essential = 1, detail = 1): TraceChunk => ({
  incarnation,
  number,
  wallMs: number,
  essential: new Uint8Array(essential),
  detail: new Uint8Array(detail),
});
const numbers = (chunks: readonly TraceChunk[]) =>
  chunks.map(({ incarnation, number }) => `${incarnation}.${number}`);

test('the store returns the trace chunks after any position, even across node restarts', () => {
  const traces = new TraceStore(() => 0);
  for (const each of [chunk(1, 1), chunk(1, 2), chunk(5, 1), chunk(5, 2)]) traces.add('n', each);
  expect(numbers(traces.after('n', initialTraceCursor))).toEqual(['1.1', '1.2', '5.1', '5.2']);
  expect(numbers(traces.after('n', [1, 2]))).toEqual(['5.1', '5.2']);
  expect(traces.after('n', traces.newest('n'))).toEqual([]);
  expect(traces.after('other', initialTraceCursor)).toEqual([]);
});

test('the store ignores duplicate trace chunks and inserts late ones in order', () => {
  const traces = new TraceStore(() => 0);
  expect([chunk(2, 1), chunk(2, 1), chunk(1, 9), chunk(2, 2)].map((each) => traces.add('n', each))).toEqual([
    true,
    false,
    true,
    true,
  ]);
  expect(numbers(traces.after('n', initialTraceCursor))).toEqual(['1.9', '2.1', '2.2']);
});

test('at its size limits, the store drops old non-essential events and evicts the oldest chunks', () => {
  const traces = new TraceStore(() => 0);
  for (let i = 1; i <= 20; i += 1) traces.add('n', chunk(1, i, 1_000, 8 * 1024));
  const withDetail = (): readonly number[] =>
    traces.after('n', initialTraceCursor).flatMap(({ number, detail }) => (detail === null ? [] : [number]));
  expect(withDetail()).toEqual([13, 14, 15, 16, 17, 18, 19, 20]);
  expect(traces.after('n', initialTraceCursor)).toHaveLength(20);
  // The newest chunk is kept whole whatever its size, because it contains the node's state.
  traces.add('n', chunk(1, 21, 1, megabyte));
  expect(withDetail()).toEqual([21]);
  for (let i = 22; i <= 60; i += 1) traces.add('n', chunk(1, i, megabyte / 2));
  const after = traces.after('n', initialTraceCursor);
  expect(numbers(after).at(-1)).toBe('1.60');
  expect(after.reduce((sum, { essential }) => sum + essential.length, 0)).toBeLessThanOrEqual(8 * megabyte);
});

test('the store forgets old chunks that have no essential events, and does not accept them again', () => {
  const traces = new TraceStore(() => 0);
  const heartbeats = (number: number) => ({
    ...chunk(1, number, 0, 32 * 1024),
    essential: encodeTraceEvents([]),
  });
  for (let i = 1; i <= 1_000; i += 1) traces.add('n', i % 400 === 1 ? chunk(1, i, 100) : heartbeats(i));
  for (let i = 1; i <= 1_000; i += 1) expect(traces.add('n', heartbeats(i))).toBe(false);
  expect(traces.after('n', initialTraceCursor).map(({ number }) => number)).toEqual([
    1, 401, 801, 998, 999, 1_000,
  ]);
});

test('a flood of empty chunks counts towards the size limit', () => {
  const traces = new TraceStore(() => 0);
  for (let i = 1; i <= 100_000; i += 1) traces.add('n', chunk(1, i, 0, 0));
  expect(traces.after('n', initialTraceCursor).length).toBeLessThan(50_000);
});
