import { Argument, type Command, Option } from 'commander';
import {
  type Assignment,
  type AssignmentLanguage,
  assignmentsText,
  type CourseAssignment,
  findAssignment,
  listAssignments,
  loadCourseAssignment,
} from '../../src/assignments/index.js';
import { loadEngine, readExample } from '../../testing/programs.js';
import { readProgram } from './program-file.js';

export const builtInIds = listAssignments('en').map(({ id }) => id);
export const assignmentArgument = new Argument(
  '<assignment>',
  `${builtInIds.join(', ')}, or an assignment file`,
);
export const languageOption = new Option('--language <code>', 'the language of statements and explanations')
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

/** Returns a built-in assignment, or loads a course's assignment file in a sandbox. */
export async function loadAssignment(
  name: string,
  language: AssignmentLanguage,
): Promise<Assignment | CourseAssignment> {
  const builtIn = findAssignment(name, language);
  if (builtIn !== null) return builtIn;
  if (!/\.m?js$/.test(name))
    throw new Error(
      `there is no assignment "${name}". Use one of ${builtInIds.join(', ')}, or an .mjs file.`,
    );
  const engine = await loadEngine();
  return loadCourseAssignment(await engine.instantiate(), { name, source: readProgram(name) }, language);
}

export function readStarter(assignment: Assignment | CourseAssignment): string {
  return 'definition' in assignment
    ? assignment.definition.starter
    : readExample(`starters/${assignment.id}.js`);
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
