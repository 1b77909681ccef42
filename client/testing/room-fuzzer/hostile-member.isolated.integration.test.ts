// @module-tag seeded

import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { expect, test, vi } from 'vitest';
import { fuzzHostileMember } from './hostile-member.js';

test.each(listSeeds([1, 2], 4))('a hostile member with seed %d spoils only her own group', async (seed) => {
  // Tabs log every attack that they detect, which would flood the test output.
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const { violation, transcript } = await fuzzHostileMember({ seed, steps: 30 });
  expect(violation, transcript.join('\n')).toBeNull();
});
