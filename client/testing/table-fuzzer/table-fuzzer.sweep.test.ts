import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { test } from 'vitest';
import { fuzzTable } from './fuzz-table.js';

for (const [i, seed] of listSeeds([], 12).entries())
  test(`share ${i % 2}: seed ${seed}`, () => fuzzTable(seed));
