import { createIntegerOptionParser } from '@quorate/simulator/cli/arguments.js';
import { Argument, type Command, InvalidArgumentError, Option } from 'commander';
import { type Assignment, assignmentsText, listTests } from '../../src/assignments/index.js';
import { builtInIds, getErrorMessage } from './load.js';

export const assignmentArgument = new Argument(
  '<assignment>',
  `${builtInIds.join(', ')}, or an assignment file`,
);
export const languageOption = new Option(
  '--language <code>',
  'the language of statements, starter comments and explanations',
)
  .choices(Object.keys(assignmentsText))
  .default('en');

export const urlOption = new Option(
  '--url <url>',
  'the Quorate server or static site that links lead to',
).default('http://localhost:3000');

/** Returns a link to the editor, given the address of the home page or of the editor itself. */
export function formatEditorLink(url: string, fragment: string): string {
  return `${url.replace(/(?:\/editor)?\/?(?:index\.html)?$/, '')}/editor/${fragment}`;
}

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

/** Wraps a command's action, so that an error is printed without a stack trace and exits with status 2. */
export function withErrorReporting<Args extends unknown[]>(action: (...args: Args) => Promise<void>) {
  return function (this: Command, ...args: Args): Promise<void> {
    return action(...args).catch((error: unknown) =>
      this.error(`error: ${getErrorMessage(error)}`, { exitCode: 2 }),
    );
  };
}
