import { encodeTraceEvents } from '@quorate/runtime/wire';
import { expect, test, vi } from 'vitest';
import { VirtualClock } from '../../../../testing/net/virtual-network.js';
import { TraceReader } from './trace-reader.js';
import { TraceStore } from './trace-store.js';

test('a trace chunk that arrives out of order is read exactly once', () => {
  const traces = new TraceStore(() => 0);
  let read = 0;
  const reader = new TraceReader({
    traces,
    scheduler: new VirtualClock(),
    shown: () => new Set(['n']),
    onEvents: () => {
      read += 1;
    },
    onInvalid: (_, reason) => expect.fail(reason),
  });
  const take = (incarnation: number): void => {
    const chunk = {
      incarnation,
      number: 1,
      wallMs: incarnation,
      essential: encodeTraceEvents([]),
      detail: null,
    };
    traces.add('n', chunk);
    reader.readFetched([{ node: 'n', chunk }]);
  };
  for (const [i, incarnation] of [2, 5, 1, 3].entries()) {
    take(incarnation);
    expect(read).toBe(i + 1);
  }
});

test("a node's chunks are read exactly once even if its clock goes backwards", () => {
  const traces = new TraceStore(() => 0);
  const onEvents = vi.fn();
  const reader = new TraceReader({
    traces,
    scheduler: new VirtualClock(),
    shown: () => new Set(['n']),
    onEvents,
    onInvalid: (_, reason) => expect.fail(reason),
  });
  for (let number = 1; number <= 8; number += 1)
    traces.add('n', {
      incarnation: 1,
      number,
      wallMs: -number,
      essential: encodeTraceEvents([]),
      detail: null,
    });
  reader.readNew();
  reader.readNew();
  expect(onEvents).toHaveBeenCalledTimes(8);
});
