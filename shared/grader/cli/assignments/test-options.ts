import { createIntegerOptionParser } from '@quorate/simulator/cli/arguments.js';
import { InvalidArgumentError, Option } from 'commander';
import { type Assignment, listTests } from '../../src/assignments/index.js';

export const stageOption = new Option(
  '--stage <id>',
  'run only the tests of this stage and of earlier stages',
);

export const runsOption = new Option('--runs <factor>', "multiply each test's number of runs")
  .argParser(createIntegerOptionParser(1, 1_000))
  .default(1);

export const seedOption = new Option('--seed <phrase>', 'derive private seeds from this phrase').argParser(
  (phrase) => {
    // An unset shell variable must not result in seeds that anyone can guess.
    if (phrase.trim() === '') throw new InvalidArgumentError('The phrase is empty.');
    return phrase;
  },
);

/** Returns the tests that `--stage` and `--only` select. Throws if either id is unknown. */
export function selectTests(
  assignment: Assignment,
  { stage, only }: { readonly stage?: string; readonly only?: string },
) {
  const tests = listTests(assignment, stage);
  const ids = tests.map(({ id }) => id);
  if (only !== undefined && !ids.includes(only)) throw new Error(`--only must be one of ${ids.join(', ')}.`);
  return tests.filter(({ id }) => id === (only ?? id));
}
