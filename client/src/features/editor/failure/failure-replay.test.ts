import type { Failure, StepEvent } from '@quorate/shared/assignments';
import { expect, it } from 'vitest';
import { getClusterState, listChangedElements } from './cluster-state.js';
import { FailureReplay } from './failure-replay.js';

const state = (term: number) => ({ durable: { term }, volatile: { votes: 1 }, display: {} });
const step = (fields: Partial<StepEvent>): StepEvent => ({
  kind: 'step',
  node: 'n1',
  timeMs: 0,
  input: { kind: 'timer', name: 'tick' },
  actions: [],
  sent: null,
  before: state(1),
  after: state(1),
  ...fields,
});
const message = { type: 'Vote' };
const send = { kind: 'send', to: 'n2', message, line: 7 } as const;
const receipt = step({
  node: 'n2',
  timeMs: 9,
  input: { kind: 'message', from: 'n1', message },
  sent: { timeMs: 5, line: 7 },
});
const failure: Failure = {
  spec: { test: 'crashes', seed: 1, nodeCount: 2, only: null },
  violation: { title: '', explanation: '', nodes: [] },
  stall: null,
  scriptedNodes: [],
  kind: 'safety',
  omittedEventCount: 0,
  faultCount: 1,
  events: [
    step({ input: { kind: 'start' }, before: null, after: state(0) }),
    step({
      timeMs: 1,
      before: state(0),
      actions: [send, { kind: 'setTimer', name: 'election', delayMs: 50 }],
    }),
    step({ timeMs: 5, actions: [send] }),
    { kind: 'crash', node: 'n1', timeMs: 6 },
    receipt,
  ],
};

it('traces a message to the line and the step that sent it, and not to an identical earlier message', () => {
  const replay = new FailureReplay(failure);
  expect(replay.marks.value).toEqual([{ line: 7, kind: 'cause' }]);
  expect(replay.findSender(receipt)).toBe(2);
});

it('steps over filtered events, but can always reach the last event', () => {
  const replay = new FailureReplay(failure);
  replay.filter.value = 'key';
  replay.move(-2);
  expect(replay.index.value).toBe(1);
  replay.move(Infinity);
  expect(replay.index.value).toBe(4);
});

it('finds the previous change of a field', () => {
  const replay = new FailureReplay(failure);
  replay.selectPreviousChange('n1', 'durable.term');
  expect(replay.index.value).toBe(1);
});

it('discards the timers and the volatile state of a crashed node', () => {
  expect(getClusterState(failure, 2).nodes[0]?.timers.get('election')?.dueMs).toBe(51);
  expect(getClusterState(failure, 3).nodes[0]).toEqual({
    id: 'n1',
    status: 'crashed',
    state: { ...state(1), volatile: {} },
    timers: new Map(),
  });
});

it('shows only the entry that was removed from a long log', () => {
  const log = Array.from({ length: 9 }, (_, term) => ({ term }));
  expect(listChangedElements({ name: 'log', before: log, after: log.slice(0, 8), hasChanged: true })).toEqual(
    [{ name: 'log[8]', before: { term: 8 }, after: undefined, hasChanged: true }],
  );
});
