import type { TraceBody, TraceEvent } from '@quorate/shared/trace';
import { afterEach, expect, test, vi } from 'vitest';
import { reduce } from './model/reduce.js';
import { emptyView } from './model/state.js';
import { Past } from './past.js';
import { reducers } from './reducers.js';

afterEach(() => vi.useRealTimers());

test('shows a late joiner an earlier cut by reconstructing it from the nodes’ traces', () => {
  const past = new Past(() => undefined);
  past.begin('r', reducers.newRecording);
  const told = (wallMs: number, body: TraceBody): readonly TraceEvent[] =>
    ['a', 'b', 'c'].map((node) => ({
      ...body,
      ...{ node, run: 'r', instance: 'server', life: 1, seq: 1, count: 1, clock: 1, atMs: wallMs, wallMs },
    }));
  const events = [
    ...told(0, { type: 'started', recovered: false }),
    ...told(1_000, { type: 'cuts', links: [['a', 'b']] }),
    ...told(5_000, { type: 'cuts', links: [] }),
  ];
  const before = emptyView('r');
  past.record(before, reduce(before, { run: 'r', events, nowMs: 5_000 }), events, 5_000);
  past.recordFaults([], 6_000);
  const shown = (labMs: number): unknown => {
    past.show(labMs);
    return past.shown.peek()?.faults.map(({ fault }) => fault);
  };
  expect(shown(500)).toEqual([]);
  expect(shown(2_000)).toEqual([{ kind: 'cut', from: 'a', to: 'b' }]);
  expect(shown(5_500)).toEqual([]);
});

test('shows the outcome event throughout a replay, but not when a single instant is shown', () => {
  vi.useFakeTimers();
  const past = new Past(() => undefined);
  past.begin('r', reducers.newRecording);
  const events = [0, 1_000].map((wallMs, i): TraceEvent => {
    const body: TraceBody =
      i === 0 ? { type: 'started', recovered: false } : { type: 'crashed', why: 'killed' };
    return {
      ...body,
      node: 'a',
      run: 'r',
      instance: 'server',
      life: 1,
      seq: i + 1,
      count: i + 1,
      clock: i,
      atMs: wallMs,
      wallMs,
    };
  });
  const before = emptyView('r');
  past.record(before, reduce(before, { run: 'r', events, nowMs: 2_000 }), events, 2_000);
  const outcome = () => past.shown.peek()?.outcome?.kind;
  past.replay(500, 1_001, 4_000);
  expect(outcome()).toBe('crashed');
  vi.advanceTimersByTime(5_000);
  expect([past.shown.peek()?.labMs, outcome()]).toEqual([1_001, 'crashed']);
  past.show(1_001);
  expect(outcome()).toBeUndefined();
  past.replay(1_001, 1_001, 1);
  expect(outcome()).toBeUndefined();
});

test('places a crash before the election that it caused when old events arrive in one batch', () => {
  const past = new Past(() => undefined);
  past.begin('r', reducers.newRecording);
  const at = (node: string, seq: number, wallMs: number, body: TraceBody): TraceEvent => ({
    ...body,
    ...{ node, run: 'r', instance: 'server', life: 1, seq, count: seq, clock: seq, atMs: wallMs, wallMs },
  });
  const leads = (reign: number): TraceBody => ({ type: 'role', role: 'leader', reign, leader: null });
  const events = [
    at('a', 1, 0, { type: 'started', recovered: false }),
    at('b', 1, 0, { type: 'started', recovered: false }),
    at('a', 2, 1_000, leads(1)),
    at('b', 2, 2_000, { type: 'peer', peer: 'a', up: false }),
    at('b', 3, 3_000, leads(2)),
  ];
  const before = emptyView('r');
  const view = reduce(before, { run: 'r', events, nowMs: 9_000, down: ['a'], isOneClock: true });
  const better = past.record(before, view, events, 9_000, true);
  expect(better?.story.moments.map(({ kind }) => kind)).toEqual(['leads', 'crashed', 'leads']);
});
