import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { test } from 'vitest';
import { labs } from '../../src/course/curriculum.js';
import { fuzzLab } from './fuzz-lab.js';

/** The sweep divides the labs among this many targets. */
const shares = 5;

for (const seed of listSeeds([], 3))
  for (const [i, id] of Object.keys(labs).entries())
    test(`share ${i % shares}: ${id}, seed ${seed}`, () => fuzzLab(id, seed));
