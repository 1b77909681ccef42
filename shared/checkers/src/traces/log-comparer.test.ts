import { emptyLogObservation } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { expect, test } from 'vitest';
import { listTraceInvariants } from '../registry.js';
import { TraceInvariantChecker } from './trace-checker.js';

/** A node's state. `terms` has one digit per entry, or a dash if it is compacted. Node `L` is a leader. */
type State = readonly [
  node: string,
  epoch: number,
  terms: string,
  commitIndex?: number,
  lastCommand?: string,
];

function toEvent([node, epoch, terms, commitIndex = 0, lastCommand = '']: State, seq: number): TraceEvent {
  const logEpochs = [...terms.matchAll(/(\d)\1*/g)].map((run) => [run.index + 1, Number(run[1])] as const);
  const log = {
    logEpochs,
    lastIndex: terms.length,
    commitIndex,
    lastEntryDigest: `${terms.at(-1)}${lastCommand}`,
  };
  const observation = { ...emptyLogObservation, ...log, role: '', leader: 'L', epoch, detail: {} };
  const envelope = { node, incarnation: 1, seq, count: seq, run: 'r', clock: 0, atMs: 0, wallMs: 0 };
  return { ...envelope, instance: 'server', type: 'state', observation, timers: {} };
}

test.each<[string, State, State, string[]]>([
  ['a leader that appends', ['L', 2, '1'], ['L', 2, '122'], []],
  ['a leader that compacts its log', ['L', 2, '12'], ['L', 2, '--2'], []],
  ['a leader that deletes an entry', ['L', 2, '122'], ['L', 2, '12'], ['leader-append-only']],
  ['a leader that overwrites an entry', ['L', 2, '11'], ['L', 2, '122'], ['leader-append-only']],
  ['a leader that lost an entry between two terms', ['L', 1, '11'], ['L', 3, '1'], []],
  ['logs with different uncommitted suffixes', ['a', 3, '122'], ['b', 3, '113'], []],
  ['a compacted and a complete log', ['a', 3, '--23'], ['b', 3, '1223'], []],
  ['an equal entry after different ones', ['a', 2, '1122'], ['b', 2, '22222'], ['log-matching']],
  ['two commands with one index and term', ['a', 1, '1', 0, 'tea'], ['b', 1, '1'], ['log-matching']],
  ['a later leader without a committed entry', ['a', 1, '11', 2], ['L', 2, '1'], ['leader-completeness']],
  ['a later leader with another entry', ['a', 1, '11', 2], ['L', 2, '12'], ['leader-completeness']],
  ['a later leader with the entry in its snapshot', ['a', 1, '11', 2], ['L', 2, '--2'], []],
  ['a stale leader without an entry committed later', ['a', 3, '11', 2], ['L', 2, '12'], []],
  ['an outdated state of the current leader', ['a', 2, '122', 3], ['L', 2, '1'], []],
])('gives the same verdict in either order of arrival for %s', (_what, first, second, expected) => {
  const events = [first, second].map(toEvent);
  for (const arrivals of [events, events.toReversed()]) {
    const checker = new TraceInvariantChecker(listTraceInvariants('raft', {}));
    for (const event of arrivals) checker.add(event);
    const violated = checker.verdict(new Set()).invariants.filter(({ verdict }) => verdict === 'violated');
    expect(violated.map(({ invariant }) => invariant)).toEqual(expected);
  }
});

test('remembers a committed entry, however many terms another node reports', () => {
  const flood = Array.from({ length: 200 }, (_, term): State => ['b', term, '']);
  const states: State[] = [['a', 1, '11', 2], ...flood, ['L', 2, '1']];
  const checker = new TraceInvariantChecker(listTraceInvariants('raft', {}));
  for (const event of states.map(toEvent)) checker.add(event);
  expect(checker.verdict(new Set()).invariants).toContainEqual(
    expect.objectContaining({ invariant: 'leader-completeness', verdict: 'violated' }),
  );
});
