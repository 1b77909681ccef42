import { type Epoch, emptyLogObservation, type Observation } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import type { CommandLogEntry } from '../../../model/narration/command-entry.js';
import type { Narration } from '../../../model/narration/narration-state.js';
import { emptyNarration } from '../../../model/narration/narration-state.js';
import { type LogBranch, type LogSegment, mergeLogs } from './merged-log.js';

type Given = { readonly log: readonly Epoch[]; readonly commit: number; readonly isUp?: boolean };

function observed({ log, commit }: Given): Observation {
  const logEpochs = log.flatMap((epoch, i) => (log[i - 1] === epoch ? [] : [[i + 1, epoch] as const]));
  const indices = { lastIndex: log.length, commitIndex: commit, appliedIndex: commit };
  return { ...emptyLogObservation, ...indices, role: 'follower', logEpochs, detail: {} };
}

function narrationOf(
  nodes: { readonly [node: string]: Given },
  entries: readonly (readonly [number, Epoch, string])[],
): Narration {
  const members = Object.entries(nodes).map(([node, given]) => {
    const { isUp = true } = given;
    return [
      node,
      {
        incarnation: 1,
        isUp,
        role: 'follower',
        hasLeaderRole: false,
        epoch: 1,
        observation: observed(given),
      },
    ] as const;
  });
  const all = entries.map(
    ([index, epoch, text]): CommandLogEntry => ({
      index,
      epoch,
      text,
      author: 'n',
      request: text,
      seenMs: 0,
    }),
  );
  const isCommitted = ({ index, epoch }: CommandLogEntry): boolean =>
    Object.values(nodes).some(({ log, commit }) => commit >= index && log[index - 1] === epoch);
  return {
    ...emptyNarration,
    members: new Map(members),
    committed: new Map(all.filter(isCommitted).map((entry) => [entry.index, entry])),
    uncommitted: new Map(
      all.filter((entry) => !isCommitted(entry)).map((entry) => [`${entry.index}/${entry.epoch}`, entry]),
    ),
  };
}

const formatSegments = (pieces: readonly LogSegment[]): string =>
  pieces
    .map((piece) =>
      piece.kind === 'internal'
        ? '|'.repeat(piece.count)
        : `${piece.entry.text}${piece.isCommitted ? '✓' : '?'}`,
    )
    .join(' ');
const formatBranch = ({ segments, upToDate, behind }: LogBranch): string =>
  `${formatSegments(segments)} at ${upToDate.join('')}${behind.length === 0 ? '' : `, not yet ${behind.join('')}`}`;

const entries = [
  [2, 1, 'kimbap'],
  [3, 1, 'tea'],
  [4, 1, 'pizza'],
  [5, 2, 'bulgogi'],
] as const;

test('merges divergent logs into a common prefix and one branch for each conflicting suffix', () => {
  const old = { log: [1, 1, 1, 1], commit: 3 };
  const narration = narrationOf(
    {
      a: old,
      b: old,
      c: { log: [1, 1, 1, 2, 2], commit: 5 },
      d: { log: [1, 1, 1, 2, 2], commit: 3 },
      e: { log: [1, 1], commit: 2 },
    },
    entries,
  );
  const { commonPrefix, branches } = mergeLogs(narration, ['a', 'b', 'c', 'd', 'e']);
  expect(formatSegments(commonPrefix)).toBe('| kimbap✓ tea✓');
  expect(branches.map(formatBranch)).toEqual(['pizza? at ab', '| bulgogi✓ at cd, not yet e']);
});

test("shows uncommitted entries as a single branch when the nodes' logs do not conflict", () => {
  const nodes = { a: { log: [1, 1, 1, 1], commit: 2 }, b: { log: [1, 1, 1], commit: 2 } };
  const { commonPrefix, branches } = mergeLogs(narrationOf(nodes, entries), ['a', 'b']);
  expect([formatSegments(commonPrefix), ...branches.map(formatBranch)]).toEqual([
    '| kimbap✓',
    'tea? pizza? at a, not yet b',
  ]);
  const allCommitted = { a: { log: [1, 1, 1], commit: 3 }, b: { log: [1, 1, 1], commit: 2 } };
  expect(mergeLogs(narrationOf(allCommitted, entries), ['a', 'b'])).toMatchObject({ branches: [] });
});

test("the merged view of the nodes' logs has no branch for internal entries or entries lost in a crash", () => {
  const internalOnly = { a: { log: [1, 1, 1, 1], commit: 3 }, b: { log: [1, 1, 1, 2], commit: 4 } };
  expect(mergeLogs(narrationOf(internalOnly, entries.slice(0, 2)), ['a', 'b']).branches).toEqual([]);
  const narration = narrationOf({ ...internalOnly, a: { ...internalOnly.a, isUp: false } }, entries);
  const a = narration.members.get('a');
  const observation = a?.observation ?? null;
  if (a === undefined || observation === null) throw new Error('a is missing');
  expect(mergeLogs(narration, ['a', 'b']).branches.map(formatBranch)).toEqual(['pizza? at a', '| at b']);
  const forgetful = { ...a, observation: { ...observation, detail: { durableIndex: 3 } } };
  const members = new Map(narration.members).set('a', forgetful);
  expect(mergeLogs({ ...narration, members }, ['a', 'b']).branches).toEqual([]);
});
