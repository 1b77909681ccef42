import { forEachSeed, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { test } from 'vitest';
import { expectAttackToFail, listCombinations } from '../../../../../testing/lessons/manual-play.js';

test.each([0, 1, 2, 3])('no combination of choices lets replica %i violate agreement alone', (position) =>
  forEachSeed(listSeeds([1], 1), async (seed) => {
    for (const combination of listCombinations(position))
      await expectAttackToFail(position, combination, seed);
  }),
);
