import { emptyLogObservation } from '@quorate/protocols/core';
import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { afterEach, expect, test, vi } from 'vitest';
import { applyEventsToViewState } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../cluster/state/view-state/state.js';
import { protocolViews } from '../../protocols/registry.js';
import { reducers } from '../reducers.js';
import { TimeTravel } from './time-travel.js';

afterEach(() => vi.useRealTimers());

test('a tab that joins late can see that a link was cut before it joined', () => {
  const past = new TimeTravel(() => undefined);
  past.selectRun('r', (run) => reducers.newRecording('raft', run));
  const eventsFromAll = (wallMs: number, body: TraceEventBody): readonly TraceEvent[] =>
    ['a', 'b', 'c'].map((node) => ({
      ...body,
      ...{
        node,
        run: 'r',
        instance: 'server',
        incarnation: 1,
        seq: 1,
        count: 1,
        clock: 1,
        atMs: wallMs,
        wallMs,
      },
    }));
  const events = [
    ...eventsFromAll(0, { type: 'started', recovered: false }),
    ...eventsFromAll(1_000, { type: 'cuts', links: [['a', 'b']] }),
    ...eventsFromAll(5_000, { type: 'cuts', links: [] }),
  ];
  const before = emptyViewState('r');
  past.record(
    before,
    applyEventsToViewState(protocolViews.raft.trace, before, { run: 'r', events, nowMs: 5_000 }),
    events,
    5_000,
  );
  past.recordChange({
    membership: null,
    localMs: 6_000,
    run: 'r',
    faults: [],
    byzantineNodes: [],
    tabs: [],
    nodeTable: new Map(),
  });
  const shown = (clusterMs: number): unknown => {
    past.show(clusterMs);
    return past.shown.peek()?.faults.map(({ fault }) => fault);
  };
  expect(shown(500)).toEqual([]);
  expect(shown(2_000)).toEqual([{ kind: 'cut', from: 'a', to: 'b' }]);
  expect(shown(5_500)).toEqual([]);
});

test('orders a crash before the election that it caused, even when both are received late', () => {
  const past = new TimeTravel(() => undefined);
  past.selectRun('r', (run) => reducers.newRecording('raft', run));
  const at = (node: string, seq: number, wallMs: number, body: TraceEventBody): TraceEvent => ({
    ...body,
    ...{
      node,
      run: 'r',
      instance: 'server',
      incarnation: 1,
      seq,
      count: seq,
      clock: seq,
      atMs: wallMs,
      wallMs,
    },
  });
  const leads = (leader: string, epoch: number): TraceEventBody => ({
    type: 'state',
    observation: { ...emptyLogObservation, role: 'leader', epoch, leader, detail: {} },
    timers: {},
  });
  const events = [
    at('a', 1, 0, { type: 'started', recovered: false }),
    at('b', 1, 0, { type: 'started', recovered: false }),
    at('a', 2, 1_000, leads('a', 1)),
    at('b', 2, 2_000, { type: 'peer', peer: 'a', up: false }),
    at('b', 3, 3_000, leads('b', 2)),
  ];
  const before = emptyViewState('r');
  const view = applyEventsToViewState(protocolViews.raft.trace, before, {
    run: 'r',
    events,
    nowMs: 9_000,
    down: ['a'],
    hasSharedClock: true,
  });
  const better = past.record(before, view, events, 9_000, true);
  expect(better?.narration.events.map(({ kind }) => kind)).toEqual(['elected', 'crashed', 'elected']);
});
