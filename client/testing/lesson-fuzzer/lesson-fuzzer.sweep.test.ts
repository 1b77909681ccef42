import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { test } from 'vitest';
import { fuzzCases } from './fuzz-lesson.js';

for (const seed of listSeeds([], 1))
  for (const [i, { name, run }] of fuzzCases.entries())
    test(`case ${i}: ${name}, seed ${seed}`, () => run(seed));
