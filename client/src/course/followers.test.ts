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
  /** Removes all checkpoints on an action log and returns their times in whole seconds. */
  const placesOn = (course: Course): readonly number[] => {
    const play = followers.take(course, course);
    return play === null ? [] : [...placesOn(course), Math.round(play.nowMs / 1_000)];
  };
  return { followers, comeAfter, placesOn, begun };
}

test('spaces replay checkpoints evenly, and uses fewer for a short action log', async () => {
  const long = following();
  await long.comeAfter(first);
  expect(long.placesOn(first)).toEqual([20, 40, 60, 80]);
  const short = following();
  await short.comeAfter({ deeds: [], nowMs: 25_000 });
  expect(short.placesOn(first)).toEqual([5, 15]);
});

test('keeps the original checkpoints while a short branch is explored', async () => {
  const { comeAfter, placesOn, begun } = following();
  await comeAfter(first);
  await comeAfter({ deeds: [calm], nowMs: 35_000 });
  expect(begun.count).toBe(4);
  expect(placesOn(first)).toEqual([20, 40, 60, 80]);
});

test('creates checkpoints for a growing branch without exceeding the maximum', async () => {
  const { comeAfter, placesOn } = following();
  const branch = { deeds: [calm], nowMs: 55_000 };
  await comeAfter(first);
  await comeAfter(branch);
  expect(placesOn(branch)).toEqual([15, 35]);
  expect(placesOn(first)).toEqual([60, 80]);
});

test('replaces taken checkpoints without letting any gap grow', async () => {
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

test('returns only a checkpoint from before the point where two action logs diverge', async () => {
  const { followers, comeAfter } = following();
  await comeAfter(first);
  expect(followers.take(first, { deeds: [calm], nowMs: 100_000 })?.nowMs).toBeLessThan(calm.atMs);
});
