import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import type { Course, Deed } from './course.js';
import { Followers } from './followers.js';

const calm: Deed = { atMs: 30_000, action: 'calm', given: [] };
const first: Course = { deeds: [], nowMs: 100_000 };

function following() {
  const begun = { count: 0 };
  const begin = () => {
    begun.count += 1;
    return virtualClass(1, 1);
  };
  const followers = new Followers(begin, { most: 4, gapMinMs: 10_000 });
  const comeAfter = async (course: Course): Promise<void> => {
    while (await followers.comeAfter(course));
  };
  /** Takes them all. In whole seconds. */
  const placesOn = (course: Course): readonly number[] => {
    const play = followers.take(course, course);
    return play === null ? [] : [...placesOn(course), Math.round(play.nowMs / 1_000)];
  };
  return { followers, comeAfter, placesOn, begun };
}

test('they stand at equal distances, and a short way has few of them', async () => {
  const long = following();
  await long.comeAfter(first);
  expect(long.placesOn(first)).toEqual([20, 40, 60, 80]);
  const short = following();
  await short.comeAfter({ deeds: [], nowMs: 25_000 });
  expect(short.placesOn(first)).toEqual([5, 15]);
});

test('who tries something early and comes back finds them where they were', async () => {
  const { comeAfter, placesOn, begun } = following();
  await comeAfter(first);
  await comeAfter({ deeds: [calm], nowMs: 35_000 });
  expect(begun.count).toBe(4);
  expect(placesOn(first)).toEqual([20, 40, 60, 80]);
});

test('a branch that goes on gets its own, and there are never more than there may be', async () => {
  const { comeAfter, placesOn } = following();
  const branch = { deeds: [calm], nowMs: 55_000 };
  await comeAfter(first);
  await comeAfter(branch);
  expect(placesOn(branch)).toEqual([15, 35]);
  expect(placesOn(first)).toEqual([60, 80]);
});

test('the places of those that were taken are filled again, and no gap grows meanwhile', async () => {
  const [whole, half] = [following(), following()];
  for (const { followers, comeAfter } of [whole, half]) {
    await comeAfter(first);
    for (const nowMs of [90_000, 50_000]) followers.take({ deeds: [], nowMs }, first);
  }
  await whole.comeAfter(first);
  expect(whole.placesOn(first)).toEqual([20, 40, 60, 80]);
  for (let piece = 0; piece < 300; piece += 1) await half.followers.comeAfter(first);
  const places = [...half.placesOn(first), 100];
  expect(Math.max(...places.map((place, i) => place - (places[i - 1] ?? 0)))).toBeLessThan(40);
});

test('none is taken whose past the other way has not heard', async () => {
  const { followers, comeAfter } = following();
  await comeAfter(first);
  expect(followers.take(first, { deeds: [calm], nowMs: 100_000 })?.nowMs).toBeLessThan(calm.atMs);
});
