import { test } from 'vitest';
import { labs } from '../../src/course/curriculum.js';
import { fuzzLab } from './fuzz-lab.js';

test.each(Object.keys(labs))('%s survives seed 1', (id) => fuzzLab(id, 1));

test('Crash Raft notices an entry that is stored and overwritten at once', () =>
  fuzzLab('crash-raft', 456_187_344));
