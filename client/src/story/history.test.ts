import { noLog, type Observation, type Reign } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { type Branch, historyOf, type Piece } from './history.js';
import { noStory } from './no-story.js';
import type { Story } from './story.js';
import type { Word } from './word.js';

type Given = { readonly log: readonly Reign[]; readonly commit: number; readonly isUp?: boolean };

function observed({ log, commit }: Given): Observation {
  const logReigns = log.flatMap((reign, i) => (log[i - 1] === reign ? [] : [[i + 1, reign] as const]));
  const indices = { lastIndex: log.length, commitIndex: commit, appliedIndex: commit };
  return { ...noLog, ...indices, role: 'follower', logReigns, detail: {} };
}

function storyOf(
  nodes: { readonly [node: string]: Given },
  words: readonly (readonly [number, Reign, string])[],
): Story {
  const members = Object.entries(nodes).map(([node, given]) => {
    const { isUp = true } = given;
    return [node, { life: 1, isUp, role: 'follower', reign: 1, observation: observed(given) }] as const;
  });
  const all = words.map(
    ([index, reign, text]): Word => ({ index, reign, text, author: 'n', request: text, seenMs: 0 }),
  );
  const isDecided = ({ index, reign }: Word): boolean =>
    Object.values(nodes).some(({ log, commit }) => commit >= index && log[index - 1] === reign);
  return {
    ...noStory,
    members: new Map(members),
    decided: new Map(all.filter(isDecided).map((word) => [word.index, word])),
    waiting: new Map(
      all.filter((word) => !isDecided(word)).map((word) => [`${word.index}/${word.reign}`, word]),
    ),
  };
}

const said = (pieces: readonly Piece[]): string =>
  pieces
    .map((piece) =>
      piece.kind === 'wordless'
        ? '|'.repeat(piece.count)
        : `${piece.word.text}${piece.isDecided ? '✓' : '?'}`,
    )
    .join(' ');
const shown = ({ pieces, at, behind }: Branch): string =>
  `${said(pieces)} at ${at.join('')}${behind.length === 0 ? '' : `, not yet ${behind.join('')}`}`;

const words = [
  [2, 1, 'kimbap'],
  [3, 1, 'tea'],
  [4, 1, 'pizza'],
  [5, 2, 'bulgogi'],
] as const;

test('merges divergent logs into a common prefix and one branch per side, listing the nodes that are behind', () => {
  const old = { log: [1, 1, 1, 1], commit: 3 };
  const story = storyOf(
    {
      a: old,
      b: old,
      c: { log: [1, 1, 1, 2, 2], commit: 5 },
      d: { log: [1, 1, 1, 2, 2], commit: 3 },
      e: { log: [1, 1], commit: 2 },
    },
    words,
  );
  const { beginning, branches } = historyOf(story, ['a', 'b', 'c', 'd', 'e']);
  expect(said(beginning)).toBe('| kimbap✓ tea✓');
  expect(branches.map(shown)).toEqual(['pizza? at ab', '| bulgogi✓ at cd, not yet e']);
});

test('puts uncommitted entries in a single branch when logs agree, and has no branch when all are committed', () => {
  const nodes = { a: { log: [1, 1, 1, 1], commit: 2 }, b: { log: [1, 1, 1], commit: 2 } };
  const { beginning, branches } = historyOf(storyOf(nodes, words), ['a', 'b']);
  expect([said(beginning), ...branches.map(shown)]).toEqual(['| kimbap✓', 'tea? pizza? at a, not yet b']);
  const calm = { a: { log: [1, 1, 1], commit: 3 }, b: { log: [1, 1, 1], commit: 2 } };
  expect(historyOf(storyOf(calm, words), ['a', 'b'])).toMatchObject({ branches: [] });
});

test('creates no branch for internal entries or for entries that a crash lost before they reached the disk', () => {
  const wordless = { a: { log: [1, 1, 1, 1], commit: 3 }, b: { log: [1, 1, 1, 2], commit: 4 } };
  expect(historyOf(storyOf(wordless, words.slice(0, 2)), ['a', 'b']).branches).toEqual([]);
  const story = storyOf({ ...wordless, a: { ...wordless.a, isUp: false } }, words);
  const a = story.members.get('a');
  const observation = a?.observation ?? null;
  if (a === undefined || observation === null) throw new Error('a is missing');
  expect(historyOf(story, ['a', 'b']).branches.map(shown)).toEqual(['pizza? at a', '| at b']);
  const forgetful = { ...a, observation: { ...observation, detail: { durableIndex: 3 } } };
  const members = new Map(story.members).set('a', forgetful);
  expect(historyOf({ ...story, members }, ['a', 'b']).branches).toEqual([]);
});
