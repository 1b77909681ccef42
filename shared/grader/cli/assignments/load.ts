import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import {
  type Assignment,
  type AssignmentLanguage,
  type CourseAssignment,
  findAssignment,
  listAssignments,
  loadCourseAssignment,
} from '../../src/assignments/index.js';
import { programLimits } from '../../src/sdk/index.js';
import { loadEngine, readExample } from '../../testing/programs.js';

export const builtInIds = listAssignments('en').map(({ id }) => id);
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

/** Returns the starter code. A built-in assignment's comments are in the given language. */
export function readStarter(assignment: Assignment | CourseAssignment, language: AssignmentLanguage): string {
  return 'definition' in assignment
    ? assignment.definition.starter
    : readExample(`starters/${language === 'en' ? '' : `${language}/`}${assignment.id}.js`);
}

export function getErrorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Maximum size of a program's file. No supported encoding needs more than three bytes per UTF-16 code unit. */
export const maxProgramBytes = 3 * programLimits.sourceLength;

/** Decodes a file or its name. Tries UTF-16 with a byte order mark, UTF-8, EUC-KR and Latin-1, in this order. */
export function decodeText(bytes: Uint8Array): string {
  const decode = (encoding: string) => new TextDecoder(encoding).decode(bytes);
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return decode('utf-16le');
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return decode('utf-16be');
  if (isUtf8(bytes)) return decode('utf-8');
  const korean = decode('euc-kr');
  return korean.includes('\uFFFD') ? decode('latin1') : korean;
}

export const notPlainText = 'not plain text in UTF-8';

/**
 * Returns false for a document, a binary file or text in an unsupported encoding. Only the beginning is examined,
 * because a valid program may have a null character in a string.
 */
export function isPlainText(text: string): boolean {
  return !/^(\{\\rtf|%PDF)/.test(text) && !text.slice(0, 16).includes('\0');
}

/** Reads a program. Throws if the file is missing, far too large or not plain text. */
export function readProgram(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats?.isFile()) throw new Error(`there is no file ${file}`);
  if (stats.size > maxProgramBytes)
    throw new Error(`the file may have at most ${programLimits.sourceLength} characters`);
  const source = decodeText(readFileSync(file));
  if (!isPlainText(source)) throw new Error(`${file} is ${notPlainText}`);
  return source;
}
