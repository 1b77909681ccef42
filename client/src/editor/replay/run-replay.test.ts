import type { Recording, StepEvent } from '@quorate/grader/assignments';
import { expect, it } from 'vitest';
import { getClusterState } from './cluster-state.js';
import { listLogs } from './figures.js';
import { RunReplay } from './run-replay.js';
import { createRowScale, listNodeSpans, traceMessages } from './space-time.js';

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
const recording: Recording = {
  spec: { test: 'crashes', seed: 1, nodeCount: 2, only: null },
  failure: null,
  missed: null,
  scriptedNodes: [],
  omittedEventCount: 0,
  omittedLaterCount: 0,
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
  const replay = new RunReplay(recording);
  expect(replay.marks.value).toEqual([{ line: 7, kind: 'cause' }]);
  expect(replay.findSender(receipt)).toBe(2);
});

it('ends at the cause of a failure, and marks none of its innocent calls', () => {
  const violation = { title: '', explanation: '', nodes: [] };
  const cause = { index: 1, reason: 'noReaction' } as const;
  const failed: Recording = {
    ...recording,
    failure: { ...recording, kind: 'liveness', violation, stall: null, cause },
  };
  const replay = new RunReplay(failed);
  expect([replay.index.value, replay.listed.value.length, replay.laterCount]).toEqual([1, 2, 3]);
  expect(replay.marks.value).toEqual([]);
  const whole = new RunReplay(failed, true);
  expect([whole.index.value, whole.listed.value.length, whole.laterCount]).toEqual([1, 5, 0]);
  whole.move(1);
  expect(whole.marks.value).toEqual([{ line: 7, kind: 'call' }]);
});

it('steps over filtered events, but can always reach the last event', () => {
  const replay = new RunReplay(recording);
  replay.filter.value = 'key';
  replay.move(-2);
  expect(replay.index.value).toBe(1);
  replay.move(Infinity);
  expect(replay.index.value).toBe(4);
});

it('finds the previous change of a field', () => {
  const replay = new RunReplay(recording);
  replay.selectPreviousChange('n1', 'durable.term');
  expect(replay.index.value).toBe(1);
});

it('discards the timers and the volatile state of a crashed node', () => {
  expect(getClusterState(recording, 2).nodes[0]?.timers.get('election')?.dueMs).toBe(51);
  expect(getClusterState(recording, 3).nodes[0]).toEqual({
    id: 'n1',
    status: 'crashed',
    state: { ...state(1), volatile: {} },
    commitIndex: 0,
    timers: new Map(),
  });
});

it('distinguishes lost, delayed and duplicated copies of identical messages', () => {
  const fault = (kind: 'drop' | 'delay' | 'duplicate', timeMs: number) =>
    [step({ timeMs, actions: [send] }), { kind, timeMs, from: 'n1', to: 'n2', message }] as const;
  const receive = (timeMs: number) => ({ ...receipt, sent: { timeMs, line: 7 } });
  const paths = traceMessages([
    ...fault('drop', 1),
    ...fault('delay', 2),
    ...fault('duplicate', 3),
    ...[3, 2, 3, 0].map(receive),
    { kind: 'partition', side: ['n2'], timeMs: 10 },
    step({ timeMs: 11, actions: [send] }),
  ]);
  expect(paths.map(({ sentAt, receivedAt, fate }) => [sentAt, receivedAt, fate])).toEqual([
    [0, null, 'lost'],
    [2, 7, 'delayed'],
    [4, 6, 'normal'],
    [4, 8, 'duplicated'],
    [-1, 9, 'normal'],
    [11, null, 'lost'],
  ]);
});

it('counts a message as lost if its receiver crashes, unless it arrives after a restart', () => {
  const events = [step({ timeMs: 5, actions: [send] }), { kind: 'crash', node: 'n2', timeMs: 6 }] as const;
  expect(traceMessages(events)).toMatchObject([{ fate: 'lost' }]);
  expect(traceMessages([...events, receipt])).toMatchObject([{ fate: 'normal' }]);
});

it("interrupts a node's line at its crash", () => {
  expect(listNodeSpans(recording, 'n1')).toMatchObject([
    { start: 0, end: 3 },
    { start: 3, end: 5, value: null },
  ]);
});

it('places filtered events between the rows of their neighbours', () => {
  expect([-1, 0, 1, 2, 3].map(createRowScale([0, 2]))).toEqual([-1, 0, 0.5, 1, 2]);
});

it.each([[[]], [[null]], [[{ term: 0, command: null }]]])(
  'draws a log that starts with %j from index 1, with its overwritten entries',
  (start) => {
    const withLog = (...terms: number[]) => ({
      ...state(2),
      durable: { log: [...start, ...terms.map((term) => ({ term, command: { key: 'x', value: 'tea' } }))] },
    });
    const output = { type: 'committed', index: 1 };
    const event = step({
      before: withLog(1, 1, 1),
      after: withLog(1, 2),
      actions: [{ kind: 'output', output }],
    });
    expect(listLogs(getClusterState({ ...recording, events: [event] }, 0), event)[0]?.cells).toMatchObject([
      { text: 't1 tea', isCommitted: true, overwritten: undefined },
      { text: 't2 tea', isCommitted: false, overwritten: 't1 tea' },
      { overwritten: 't1 tea' },
    ]);
  },
);
