import { expect, test } from 'vitest';
import { virtualClass } from '../solo/virtual-class.js';
import type { Course, Deed } from './course.js';
import { Followers } from './followers.js';

const calm: Deed = { atMs: 3_000, action: 'calm', given: [] };
const first: Course = { deeds: [], nowMs: 10_000 };

function following() {
  const begun = { count: 0 };
  const begin = () => {
    begun.count += 1;
    return virtualClass(1, 1);
  };
  const followers = new Followers(begin, { most: 4, gapMinMs: 1_000 });
  const comeAfter = async (course: Course): Promise<void> => {
    while (await followers.comeAfter(course));
  };
  /** Takes them all. */
  const placesOn = (course: Course): readonly number[] => {
    const play = followers.take(course, course);
    return play === null ? [] : [...placesOn(course), play.nowMs];
  };
  return { followers, comeAfter, placesOn, begun };
}

test('they stand at equal distances, and a short way has few of them', async () => {
  const long = following();
  await long.comeAfter(first);
  expect(long.placesOn(first)).toEqual([2_000, 4_000, 6_000, 8_000]);
  const short = following();
  await short.comeAfter({ deeds: [], nowMs: 2_500 });
  expect(short.placesOn(first)).toEqual([1_000, 2_000]);
});

test('who tries something early and comes back finds them where they were', async () => {
  const { comeAfter, placesOn, begun } = following();
  await comeAfter(first);
  await comeAfter({ deeds: [calm], nowMs: 3_500 });
  expect(begun.count).toBe(4);
  expect(placesOn(first)).toEqual([2_000, 4_000, 6_000, 8_000]);
});

test('a branch that goes on gets its own, and there are never more than there may be', async () => {
  const { comeAfter, placesOn } = following();
  const branch = { deeds: [calm], nowMs: 4_500 };
  await comeAfter(first);
  await comeAfter(branch);
  expect(placesOn(branch)).toEqual([2_000, 4_000]);
  expect(placesOn(first)).toEqual([6_000, 8_000]);
});

test('the place of one that was taken is filled again', async () => {
  const { followers, comeAfter, placesOn } = following();
  await comeAfter(first);
  expect(followers.take({ deeds: [], nowMs: 7_000 }, first)?.nowMs).toBe(6_000);
  await comeAfter(first);
  expect(placesOn(first)).toEqual([2_000, 4_000, 6_000, 8_000]);
});

test('none is taken whose past the other way has not heard', async () => {
  const { followers, comeAfter } = following();
  await comeAfter(first);
  expect(followers.take(first, { deeds: [calm], nowMs: 10_000 })?.nowMs).toBe(2_000);
});
