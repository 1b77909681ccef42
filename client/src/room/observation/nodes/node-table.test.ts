import { emptyLogObservation, type Observation } from '@quorate/protocols/core';
import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { describe, expect, test } from 'vitest';
import { findLeader, listClaimants } from './leader.js';
import {
  type Contact,
  emptyNodeTable,
  type NodeInput,
  type NodeTable,
  reduceNodes,
  type StateEvent,
} from './node-table.js';
import { getObservedStatus } from './run-status.js';

type Position = { readonly incarnation?: number; readonly seq?: number };

function envelope(node: string, { incarnation = 1, seq = 1 }: Position) {
  return { node, incarnation, seq, count: seq, run: 'r', instance: 'server', clock: 1, atMs: 1, wallMs: 1 };
}

function state(node: string, fields: Partial<Observation> = {}, position: Position = {}): StateEvent {
  const observation = { ...emptyLogObservation, role: 'follower', detail: {}, ...fields };
  return { ...envelope(node, position), type: 'state', observation, timers: {} };
}

function traced(node: string, body: TraceEventBody, position: Position): NodeInput {
  const event: TraceEvent = { ...envelope(node, position), ...body };
  return { type: 'trace', event };
}

const summary = (...args: Parameters<typeof state>): NodeInput => ({
  type: 'summary',
  event: state(...args),
});
const trace = (...args: Parameters<typeof state>): NodeInput => ({ type: 'trace', event: state(...args) });
const contact = (node: string, contact: Contact): NodeInput => ({ type: 'contact', node, contact });
const follows = (node: string, leader: string | null, epoch: number, position?: Position): NodeInput =>
  summary(
    node,
    { role: node === leader ? 'leader' : 'follower', leader, epoch, commitIndex: epoch },
    position,
  );

function reduce(...inputs: readonly NodeInput[]): NodeTable {
  return inputs.reduce<NodeTable>((table, input, i) => reduceNodes(table, input, i), emptyNodeTable);
}

const readA = (...inputs: readonly NodeInput[]) => reduce(...inputs).get('a');

describe('the table of nodes', () => {
  test('keeps the report with the highest incarnation and sequence number, in any order', () => {
    const reports = [
      trace('a', { epoch: 1 }, { seq: 90 }),
      summary('a', { epoch: 2 }, { incarnation: 2, seq: 3 }),
      summary('a', { epoch: 3 }, { incarnation: 2, seq: 4 }),
      trace('a', { epoch: 4 }, { incarnation: 2, seq: 5 }),
      traced('a', { type: 'crashed', why: '' }, { seq: 91 }),
    ];
    for (const order of [reports, reports.toReversed()])
      for (const i of order.keys())
        expect(readA(...order.slice(i), ...order.slice(0, i))).toMatchObject({
          kind: 'up',
          firstIncarnation: 1,
          observation: { epoch: 4 },
        });
  });

  test('dates a late trace by the first summary that it lacks', () => {
    const at = (seq: number) => summary('a', {}, { seq });
    const caughtUp = [at(1), trace('a', {}, { seq: 1 })];
    expect(readA(at(1), at(2))?.lateSinceMs).toBe(Number.NEGATIVE_INFINITY);
    expect(readA(...caughtUp, at(2), at(4), trace('a', {}, { seq: 3 }), at(5))?.lateSinceMs).toBe(2);
  });

  test('keeps the traced progress when a summary overtakes the trace', () => {
    const progress = { b: { match: 1, next: 2 } };
    const known = readA(summary('a', { lastIndex: 2 }, { seq: 2 }), trace('a', { lastIndex: 1, progress }));
    expect(known?.observation).toMatchObject({ lastIndex: 2, progress });
  });

  test('a responding node is unknown until it reports, and silent once it is overdue', () => {
    const overdue = { type: 'overdue', node: 'a' } as const;
    expect(readA(contact('a', 'responding'))?.kind).toBe('unknown');
    expect(readA({ type: 'backlog', event: state('a') })?.kind).toBe('unknown');
    expect(readA(overdue)?.kind).toBe('silent');
    expect(readA(overdue, summary('a'))?.kind).toBe('up');
  });

  test.each([
    ['silent', 'silent'],
    ['vanished', 'silent'],
    ['crashed', 'crashed'],
    ['left', 'gone'],
  ] as const)('a node whose contact is %s is %s, and then unknown until it reports again', (lost, kind) => {
    const down = [follows('a', 'a', 1), contact('a', lost), trace('a', { epoch: 1 }, { seq: 2 })];
    expect(readA(...down)).toMatchObject({ kind, change: { kind, atMs: 1 }, observation: { epoch: 1 } });
    expect(readA(...down, contact('a', 'responding'))?.kind).toBe('unknown');
  });

  test('distinguishes a restart from a return, whether the report or presence comes first', () => {
    const [again, back] = [summary('a', {}, { incarnation: 2 }), contact('a', 'responding')];
    const [crashed, silent] = [contact('a', 'crashed'), contact('a', 'silent')];
    expect(readA(summary('a'), crashed, again, back)?.change?.kind).toBe('restarted');
    expect(readA(summary('a'), silent, back, again)?.change?.kind).toBe('restarted');
    expect(readA(summary('a'), again)?.change?.kind).toBe('restarted');
    expect(readA(summary('a'), silent, back, summary('a'))?.change?.kind).toBe('back');
    expect(readA(summary('a'), crashed, summary('a'), back)?.kind).toBe('unknown');
  });

  test('a newcomer that was silent before its first report is not back', () => {
    const arrival = [contact('a', 'silent'), contact('a', 'responding'), summary('a')];
    expect(readA(...arrival)).toMatchObject({ kind: 'up', change: null });
  });

  test('waking makes the others unknown, which is no change of theirs', () => {
    const woke = { type: 'woke', node: 'a', isSelf: false } as const;
    expect(readA(summary('a'), woke)?.kind).toBe('unknown');
    expect(readA(summary('a'), woke, summary('a'))).toMatchObject({ kind: 'up', change: null });
    expect(readA(summary('a'), { ...woke, isSelf: true })?.change?.kind).toBe('back');
  });

  test('a stopped node is gone until it reports a later state', () => {
    const stopped = [summary('a'), traced('a', { type: 'stopped' }, { seq: 2 }), summary('a')];
    expect(readA(...stopped)?.kind).toBe('gone');
    expect(readA(...stopped, summary('a', {}, { seq: 3 }))?.kind).toBe('up');
  });

  test('returns to the signed summary once a forged trace is distrusted', () => {
    const forged = trace('a', { leader: 'a', epoch: 99 }, { incarnation: 99 });
    const table = reduce(follows('a', 'b', 1), follows('b', 'b', 1), forged, {
      type: 'distrusted',
      node: 'a',
      keepsSummary: true,
    });
    expect(table.get('a')).toMatchObject({ kind: 'up', incarnation: 1 });
    expect(findLeader(table)).toBe('b');
  });
});

describe('the leader', () => {
  const deposed = [follows('a', 'a', 1), follows('b', 'b', 2), follows('c', 'b', 2)];

  test('is the claimant of the latest epoch', () => {
    expect([findLeader(reduce(...deposed)), listClaimants(reduce(...deposed))]).toEqual(['b', ['b', 'a']]);
  });

  test('is not a deposed leader whose successor is down, has stepped down or has never reported', () => {
    expect(findLeader(reduce(...deposed, contact('b', 'crashed')))).toBeNull();
    const later = [follows('b', null, 3, { seq: 2 }), follows('c', null, 3, { seq: 2 })];
    expect(findLeader(reduce(...deposed, ...later))).toBeNull();
    expect(findLeader(reduce(follows('a', 'a', 1), follows('c', 'b', 2)))).toBeNull();
  });

  test('is not a deposed leader whose successor is known only from the log of a restarted node', () => {
    const restarted = summary('c', { epoch: 3, lastIndex: 1, logEpochs: [[1, 3]] });
    expect(findLeader(reduce(follows('a', 'a', 1), restarted))).toBeNull();
  });

  test('is not replaced by a later epoch without a leader, nor by a claim that no other node shares', () => {
    const led = [follows('a', 'a', 1), follows('b', 'a', 1)];
    expect(findLeader(reduce(...led, follows('c', null, 5), follows('d', null, 5)))).toBe('a');
    expect(findLeader(reduce(...led, follows('c', 'c', 9)))).toBe('a');
  });

  test('is the same in the status of a voter, a crashed voter, a client and a spectator', () => {
    const membership = { voters: ['a', 'b', 'c'], incoming: [], learners: [] };
    const read = (self: string | null, ...more: readonly NodeInput[]) =>
      getObservedStatus(reduce(...deposed, ...more), self, membership);
    expect(read('a')).toMatchObject({ role: 'leader', epoch: 1, leader: 'b' });
    expect(read('a', contact('a', 'crashed'))).toEqual({
      role: null,
      epoch: 0,
      leader: 'b',
      lastIndex: 0,
      commitIndex: 0,
      appliedIndex: 0,
      digest: null,
    });
    expect(read('d')).toMatchObject({ role: 'client', epoch: 2, commitIndex: 2, leader: 'b' });
    expect(read(null, contact('b', 'silent'))).toMatchObject({ role: null, epoch: 2, leader: null });
  });
});
