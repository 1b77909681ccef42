import { expect, test } from 'vitest';
import { firstDifference, type Way } from './difference.js';

/** One thing each 100 ms. */
function way(nowMs: number, ...said: readonly (string | null)[]): Way {
  return { nowMs, steps: said.map((each, place) => ({ said: each, place, labMs: place * 100 })) };
}

test('two ways differ where each has come to something else', () => {
  expect(firstDifference(way(300, 'a leads', 'tea', 'x'), way(300, 'a leads', 'milk', 'y'))).toMatchObject({
    kind: 'other',
    place: 1,
    here: { said: 'tea' },
    there: { said: 'milk' },
  });
  expect(firstDifference(way(300, 'a leads', 'tea'), way(900, 'a leads', 'tea'))).toBeNull();
});

test('what happened there and not here is a difference once its time has come, and stands at that time', () => {
  const there = way(900, 'a leads', 'a crashed');
  expect(firstDifference(way(99, 'a leads'), there)).toBeNull();
  expect(firstDifference(way(400, 'a leads'), there)).toMatchObject({ kind: 'only-there', place: 0.25 });
});

test('of what happened here alone it is said whether the other way has come so far', () => {
  const here = way(400, 'a leads', 'a crashed');
  expect(firstDifference(here, way(900, 'a leads'))).toMatchObject({ kind: 'only-here', place: 1 });
  expect(firstDifference(here, way(50, 'a leads'))).toMatchObject({ kind: 'beyond', place: 1 });
});

test('a word that is known no more differs from none', () => {
  expect(firstDifference(way(300, null, 'tea'), way(300, 'milk', 'tea'))).toBeNull();
});
