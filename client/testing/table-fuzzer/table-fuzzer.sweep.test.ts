import { listSeeds } from '@quorate/shared/testing/seeds';
import { test } from 'vitest';
import { fuzzTable } from './fuzz-table.js';

for (const [i, seed] of listSeeds([], 12).entries())
  test(`share ${i % 2}: seed ${seed}`, () => fuzzTable(seed));
