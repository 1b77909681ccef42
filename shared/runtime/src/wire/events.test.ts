import { encodeValue } from '@quorate/protocols/encoding';
import { expect, test } from 'vitest';
import type { TraceEvent } from '../trace/index.js';
import { deflate } from './deflate.js';
import { decodeTraceEvents, encodeTraceEvents } from './events.js';

const events: readonly TraceEvent[] = Array.from({ length: 20 }, (_, i) => ({
  type: 'delivered',
  message: `n:1:${i}`,
  from: 'm',
  info: { kind: 'appendEntries', epoch: 1, entries: 1, summary: {} },
  node: 'n',
  incarnation: 1,
  seq: i + 1,
  count: i + 1,
  run: 'r',
  instance: 'server',
  clock: i,
  atMs: i / 3,
  wallMs: i / 3,
}));

test('round-trips trace events, and compresses them better with the preset dictionary than without', () => {
  const encoded = encodeTraceEvents(events);
  expect(decodeTraceEvents(encoded, 1_000_000)).toEqual(events);
  expect(encoded.length).toBeLessThan(0.85 * deflate(encodeValue(events)).length);
  expect(decodeTraceEvents(encodeTraceEvents([]), 10)).toEqual([]);
});

test('rejects data that is not a list or exceeds the size limit', () => {
  const malformed = expect.objectContaining({ code: 'malformed' });
  expect(() => decodeTraceEvents(deflate(encodeValue({ a: 1 })), 1_000)).toThrow(malformed);
  expect(() => decodeTraceEvents(deflate(encodeValue(events)), 10)).toThrow(
    expect.objectContaining({ code: 'oversized' }),
  );
});
