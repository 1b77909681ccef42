import { pathToFileURL } from 'node:url';
import { Argument, type Command, Option } from 'commander';
import * as v from 'valibot';
import {
  type Assignment,
  type AssignmentLanguage,
  assignmentsText,
  defineFormat,
  findAssignment,
  listAssignments,
  runWithFaults,
} from '../../src/assignments/index.js';
import { nextInt, pickRandom } from '../../src/core/index.js';

export const builtInIds = listAssignments('en').map(({ id }) => id);
export const assignmentArgument = new Argument(
  '<assignment>',
  `${builtInIds.join(', ')}, or an assignment file`,
);
export const languageOption = new Option('--language <code>', 'the language of statements and explanations')
  .choices(Object.keys(assignmentsText))
  .default('en');

const count = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(max));
const formats = v.array(v.object({ entries: v.object({ type: v.object({ literal: v.string() }) }) }));
const testSchema = v.object({
  id: v.string(),
  title: v.string(),
  runs: count(100_000),
  nodeCounts: v.pipe(v.array(count(40)), v.nonEmpty()),
  run: v.function(),
});

/** The parts of an assignment that testing and grading use. */
const assignmentSchema = v.object({
  title: v.string(),
  formats: v.object({
    messages: formats,
    requests: formats,
    outputs: formats,
    timers: v.nullable(v.array(v.string())),
  }),
  createChecker: v.function(),
  tests: v.pipe(
    v.array(testSchema),
    v.nonEmpty(),
    v.check(
      (tests) => new Set(tests.map(({ id }) => id)).size === tests.length,
      'Each test needs its own id',
    ),
  ),
});

/** Returns a built-in assignment, or imports a teacher's assignment file, which is trusted code. */
export async function loadAssignment(name: string, language: AssignmentLanguage): Promise<Assignment> {
  const builtIn = findAssignment(name, language);
  if (builtIn !== null) return builtIn;
  if (!/\.m?js$/.test(name))
    throw new Error(
      `there is no assignment "${name}". Use one of ${builtInIds.join(', ')}, or an .mjs file.`,
    );
  const { default: create }: { default?: unknown } = await import(pathToFileURL(name).href);
  if (typeof create !== 'function')
    throw new Error(`the default export of ${name} must be a function that returns an assignment.`);
  const getBuiltIn = (id: string) => findAssignment(id, language);
  const assignment: unknown = create({ v, defineFormat, runWithFaults, nextInt, pickRandom, getBuiltIn });
  const { issues } = v.safeParse(assignmentSchema, assignment);
  if (issues !== undefined) throw new Error(`${name} is not a valid assignment.\n${v.summarize(issues)}`);
  return assignment as Assignment;
}

export function getErrorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Wraps a command's action, so that an error is printed without a stack trace and exits with status 2. */
export function withErrorReporting<Args extends unknown[]>(action: (...args: Args) => Promise<void>) {
  return function (this: Command, ...args: Args): Promise<void> {
    return action(...args).catch((error: unknown) =>
      this.error(`error: ${getErrorMessage(error)}`, { exitCode: 2 }),
    );
  };
}
