import { expect, test } from 'vitest';
import { type BranchHistory, findFirstBranchDifference } from './difference.js';

/** Builds a branch history with one event every 100 ms. */
function history(nowMs: number, ...descriptions: readonly (string | null)[]): BranchHistory {
  return {
    nowMs,
    steps: descriptions.map((each, position) => ({ description: each, position, clusterMs: position * 100 })),
  };
}

test('finds the first position at which two branches have different events', () => {
  expect(
    findFirstBranchDifference(history(300, 'a leads', 'tea', 'x'), history(300, 'a leads', 'milk', 'y')),
  ).toMatchObject({
    kind: 'other',
    position: 1,
    here: { description: 'tea' },
    there: { description: 'milk' },
  });
  expect(
    findFirstBranchDifference(history(300, 'a leads', 'tea'), history(900, 'a leads', 'tea')),
  ).toBeNull();
});

test('reports an event as missing from a branch only after that branch has passed the event’s time', () => {
  const there = history(900, 'a leads', 'a crashed');
  expect(findFirstBranchDifference(history(99, 'a leads'), there)).toBeNull();
  expect(findFirstBranchDifference(history(400, 'a leads'), there)).toMatchObject({
    kind: 'only-there',
    position: 0.25,
  });
});

test('distinguishes an event that the other branch lacks from one that it has not reached yet', () => {
  const here = history(400, 'a leads', 'a crashed');
  expect(findFirstBranchDifference(here, history(900, 'a leads'))).toMatchObject({
    kind: 'only-here',
    position: 1,
  });
  expect(findFirstBranchDifference(here, history(50, 'a leads'))).toMatchObject({
    kind: 'beyond',
    position: 1,
  });
});

test('treats a command with unknown text as matching any command when comparing two branches', () => {
  expect(findFirstBranchDifference(history(300, null, 'tea'), history(300, 'milk', 'tea'))).toBeNull();
});
