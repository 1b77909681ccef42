// @module-tag seeded

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { deriveSeeds, forEachSeed, isSweep, listSeeds } from './seeds.js';
import { parseSweepSeed } from './suite.js';

test('uses the fixed seeds in a suite, and the requested number of other seeds in a sweep', () => {
  const seeds = listSeeds([0], 3);
  expect(seeds.map((seed) => seed === 0)).toEqual(isSweep ? [false, false, false] : [true]);
});

test('derives the same seeds from the same origin, and other seeds from another', () => {
  expect(deriveSeeds(7, 20)).toEqual(deriveSeeds(7, 20));
  expect(new Set([7, 8, 7 + 2 ** 32].flatMap((origin) => deriveSeeds(origin, 20))).size).toBe(60);
});

test('rejects a sweep seed that is not an integer', () => {
  expect([undefined, '', '0', '42'].map(parseSweepSeed)).toEqual([null, null, 0, 42]);
  for (const text of ['soon', '1.5', '1e3']) expect(() => parseSweepSeed(text)).toThrow(RangeError);
});

test('names the first seed that fails', async () => {
  const check = async (seed: number) => expect(seed).toBeLessThan(5);
  await expect(forEachSeed([1, 6, 7], check)).rejects.toThrow(/^seed 6 failed: expected 6/);
});

test('gives fast-check a seed, so that a property sees the same values every time', () => {
  expect(fc.sample(fc.integer(), 20)).toEqual(fc.sample(fc.integer(), 20));
});
