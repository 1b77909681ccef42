import { expect, test } from 'vitest';
import { endLeases, findLeaseOverlaps, noLeases, updateLeaseSpans } from './lease-spans.js';

const held = (heldUntilMs: number | null) => ({ heldUntilMs, grantedUntilMs: null });

test('extends a lease’s interval only if the lease is renewed before it expires', () => {
  let spans = updateLeaseSpans(noLeases, 100, held(200), 0);
  spans = updateLeaseSpans(spans, 150, held(250), 0);
  expect(spans.held).toEqual([{ fromMs: 100, untilMs: 250, renewalsMs: [150] }]);
  spans = updateLeaseSpans(spans, 300, held(400), 0);
  expect(spans.held).toEqual([
    { fromMs: 100, untilMs: 250, renewalsMs: [150] },
    { fromMs: 300, untilMs: 400, renewalsMs: [] },
  ]);
});

test('does not record a renewal when the lease deadline moves only because the clock was slowed', () => {
  const spans = updateLeaseSpans(updateLeaseSpans(noLeases, 100, held(200), 0), 150, held(2_650), 0);
  expect(spans.held).toEqual([{ fromMs: 100, untilMs: 2_650, renewalsMs: [] }]);
});

test('ends a lease span when the node gives up the lease or crashes', () => {
  const spans = updateLeaseSpans(noLeases, 100, held(1_200), -1_000);
  expect(spans.held).toEqual([{ fromMs: 100, untilMs: 200, renewalsMs: [] }]);
  expect(updateLeaseSpans(spans, 150, held(null), 0).held).toEqual([
    { fromMs: 100, untilMs: 150, renewalsMs: [] },
  ]);
  expect(endLeases(spans, 120).held).toEqual([{ fromMs: 100, untilMs: 120, renewalsMs: [] }]);
  expect(endLeases(spans, 500).held).toEqual(spans.held);
});

test('reports the overlap of two leases for both holders and for no other node', () => {
  const spans = (fromMs: number, untilMs: number) => [{ fromMs, untilMs }];
  const both = { fromMs: 150, untilMs: 200 };
  expect(findLeaseOverlaps([spans(0, 100), spans(100, 200), spans(150, 300)])).toEqual([[], [both], [both]]);
});
