import { nextInt, pick, seedRandom } from '@quorate/shared/core';
import { test } from 'vitest';
import { type CollusionScenario, runCollusionScenario } from './testing/collusion.js';

function sampleScenario(seed: number): CollusionScenario {
  const random = seedRandom(seed, 'collusion');
  return {
    seed,
    backup: nextInt(random, 0, 2),
    first: pick(random, ['primary', 'backup'] as const),
    before: pick(random, ['nothing', 'commit', 'view-change'] as const),
    between: pick(random, ['nothing', 'commit', 'reload-host', 'reload-colluders'] as const),
    after: pick(random, ['nothing', 'reload-host', 'reload-colluders'] as const),
    byHost: pick(random, ['neither', 'neither', 'primary', 'backup'] as const),
    submitter: nextInt(random, 0, 4),
    commands: nextInt(random, 1, 4),
    pace: pick(random, [1, 1 / 4, 1 / 20, 1 / 160]),
  };
}

test.each(Array.from({ length: 40 }, (_, seed) => sampleScenario(seed)))(
  'two of four colluding replicas violate agreement: %j',
  async (scenario) => {
    await runCollusionScenario(scenario);
  },
);
