import { expect, test } from 'vitest';
import { fuzzCases } from './fuzz-lesson.js';

test.each([['log-replication in a class', 1]])('%s survives seed %i', (name, seed) =>
  (fuzzCases.find((each) => each.name === name) ?? expect.fail(`there is no case ${name}`)).run(seed),
);
