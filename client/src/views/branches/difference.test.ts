import { expect, test } from 'vitest';
import { firstDifference, type Way } from './difference.js';

/** Builds a branch history with one event every 100 ms. */
function way(nowMs: number, ...said: readonly (string | null)[]): Way {
  return { nowMs, steps: said.map((each, place) => ({ said: each, place, labMs: place * 100 })) };
}

test('finds the first position at which two branches have different events', () => {
  expect(firstDifference(way(300, 'a leads', 'tea', 'x'), way(300, 'a leads', 'milk', 'y'))).toMatchObject({
    kind: 'other',
    place: 1,
    here: { said: 'tea' },
    there: { said: 'milk' },
  });
  expect(firstDifference(way(300, 'a leads', 'tea'), way(900, 'a leads', 'tea'))).toBeNull();
});

test('reports an event that only the other branch has once this branch has passed its time', () => {
  const there = way(900, 'a leads', 'a crashed');
  expect(firstDifference(way(99, 'a leads'), there)).toBeNull();
  expect(firstDifference(way(400, 'a leads'), there)).toMatchObject({ kind: 'only-there', place: 0.25 });
});

test('distinguishes an event that the other branch lacks from one that it has not reached yet', () => {
  const here = way(400, 'a leads', 'a crashed');
  expect(firstDifference(here, way(900, 'a leads'))).toMatchObject({ kind: 'only-here', place: 1 });
  expect(firstDifference(here, way(50, 'a leads'))).toMatchObject({ kind: 'beyond', place: 1 });
});

test('treats a command whose text is no longer known as equal to any other', () => {
  expect(firstDifference(way(300, null, 'tea'), way(300, 'milk', 'tea'))).toBeNull();
});
