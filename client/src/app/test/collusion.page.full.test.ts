// @module-tag seeded

import { nextInt, pickRandom, seedRandom } from '@quorate/protocols/core';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { test } from 'vitest';
import { type CollusionPlan, runCollusion } from '../../../testing/live/collusion.js';

function samplePlan(seed: number): CollusionPlan {
  const random = seedRandom(seed, 'collusion');
  return {
    seed,
    backup: nextInt(random, 0, 2),
    first: pickRandom(random, ['primary', 'backup'] as const),
    before: pickRandom(random, ['nothing', 'commit', 'view-change'] as const),
    between: pickRandom(random, ['nothing', 'commit', 'reload-host', 'reload-colluders'] as const),
    after: pickRandom(random, ['nothing', 'reload-host', 'reload-colluders'] as const),
    byHost: pickRandom(random, ['neither', 'neither', 'primary', 'backup'] as const),
    submitter: nextInt(random, 0, 4),
    commands: nextInt(random, 1, 4),
    speed: pickRandom(random, [1, 1 / 4, 1 / 20, 1 / 160]),
  };
}

test.each(listSeeds([0, 1, 2, 3, 4], 20).map(samplePlan))(
  'two colluding Byzantine replicas out of four make PBFT violate agreement with the plan %j',
  async (plan) => {
    await runCollusion(plan);
  },
);
