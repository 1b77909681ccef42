import { emptyLogObservation, type Observation } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { applyTraceEvent } from '../../../model/narration/narration.js';
import { emptyNarration, type Narration } from '../../../model/narration/narration-state.js';
import { raftView } from '../../raft/view.js';
import { zabEntryRules } from '../../zab/view.js';
import { describeEntriesAtIndex, findEntriesAtIndex, formatEntryContent } from './entry-text.js';

/** Returns the state of a node whose log has entries of these epochs. */
function observe(epochs: readonly number[], commitIndex: number): Observation {
  const logEpochs = epochs.flatMap((epoch, i) => (epochs[i - 1] === epoch ? [] : [[i + 1, epoch] as const]));
  return {
    ...emptyLogObservation,
    role: 'follower',
    detail: {},
    logEpochs,
    lastIndex: epochs.length,
    commitIndex,
  };
}

const leader = observe([1, 1, 1, 2, 2, 2, 2], 7);
const staleLeader = observe([1, 1, 1, 1], 3);

function narrate(): Narration {
  const member = { incarnation: 1, isUp: true, role: 'leader', hasLeaderRole: true, epoch: 2 };
  const before = { ...emptyNarration, members: new Map([['ada', { ...member, observation: leader }]]) };
  const entries = [
    [3, 1, 'ada', 'pizza', '2/1'],
    [4, 1, 'ada', 'tea', '2/2'],
    [5, 2, 'ada', 'pizza', '2/1'],
  ] as const;
  const source = {
    run: 'run',
    node: 'ada',
    instance: 'server',
    incarnation: 1,
    seq: 1,
    count: 1,
    clock: 1,
    wallMs: 0,
    atMs: 0,
  } as const;
  const internal = [
    [1, 1, 'no-op'],
    [2, 1, 'session'],
    [4, 2, 'no-op'],
    [6, 2, 'configuration'],
  ] as const;
  const event = { ...source, type: 'entryText', entries, internal } as const;
  return applyTraceEvent(raftView.trace, before, event, { atMs: 0, seenMs: 0 });
}

function listContents(observation: Observation): readonly string[] {
  const held = Array.from({ length: observation.lastIndex }, (_, i) =>
    findEntriesAtIndex([observation], i + 1),
  );
  return held.flat().map((entry) => formatEntryContent(narrate(), entry));
}

test('identifies no-ops, sessions, configurations, commands and a retried command in a Raft log', () => {
  expect(listContents(leader)).toEqual(['no-op', 'session', 'pizza', 'no-op', 'pizza', 'config', 'other']);
});

test('shows the uncommitted command that a stale leader holds at a committed index', () => {
  expect(listContents(staleLeader)).toEqual(['no-op', 'session', 'pizza', 'tea']);
});

function describeIndex(index: number): string | null {
  const { wording } = raftView.text.value;
  const held = findEntriesAtIndex([staleLeader, leader, leader], index);
  return describeEntriesAtIndex(held, { narration: narrate(), wording, nodeCount: 3, ownCommand: undefined });
}

test('explains the purpose of no-op and session entries', () => {
  expect(describeIndex(1)).toContain('An entry without a command.');
  expect(describeIndex(2)).toContain('detects duplicates');
});

test('describes both entries at an index where the logs conflict', () => {
  expect(describeIndex(4)).toBe(
    'Conflict at index 4: no-op (term 2, committed) in 2 logs; tea (term 1, not known to be committed) in 1 log',
  );
});

test('reports the retry of a committed command, and describes its entry as a duplicate', () => {
  expect(narrate().events).toMatchObject([
    { kind: 'retried', entry: { index: 5 } },
    { kind: 'committed', entry: { index: 3 } },
    { kind: 'deduplicated', entry: { index: 5 }, original: { index: 3 } },
  ]);
  expect(describeIndex(5)).toBe('Entry 5, term 2 · pizza · duplicate · in 2 of 3 logs · committed');
});

test('restarts the counter of a zxid in each epoch, and omits a zxid whose epoch began in the snapshot', () => {
  const history = observe([1, 1, 3, 3], 4);
  const formatIds = (observation: Observation) => [2, 4].map((i) => zabEntryRules.formatId?.(observation, i));
  expect(formatIds(history)).toEqual(['(1, 2)', '(3, 2)']);
  const compacted = {
    ...history,
    firstIndex: 2,
    logEpochs: [
      [2, 1],
      [3, 3],
    ],
  } as const;
  expect(formatIds(compacted)).toEqual([null, '(3, 2)']);
});
