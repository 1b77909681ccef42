import { test } from 'vitest';
import { labs } from '../../src/course/curriculum.js';
import { fuzzLab } from './fuzz-lab.js';

test.each(Object.keys(labs))('%s survives seed 1', (id) => fuzzLab(id, 1));
