import { transform } from 'sucrase';
import { ProgramError, programLimits } from '../step.js';
import { asyncAdvice } from './advice.js';

/**
 * Maximum length of a compiled script. Limiting the source is not enough: compiling repeats an enum's name
 * for each member, which can make a script thousands of times as long as its source.
 */
const maxScriptLength = 4 * programLimits.sourceLength;

/**
 * Turns a JavaScript or TypeScript module into a script for a `Sandbox`, with the same line numbers. Types are
 * removed without being checked. Throws a `ProgramError` if the source is too long or has a syntax error.
 *
 * The parser is not metered, and takes exponential time on some inputs. Compile another person's source only in a
 * worker that can be terminated.
 */
export function compileProgram(source: string): string {
  if (source.length > programLimits.sourceLength)
    throw new ProgramError('limit', `The file may have at most ${programLimits.sourceLength} characters.`);
  rejectMarkdown(source);
  const script = transpile(source);
  if (script.length > maxScriptLength)
    throw new ProgramError('limit', `The compiled file may have at most ${maxScriptLength} characters.`);
  rejectAsyncCode(script);
  rejectNamespaceValues(source, script);
  return script;
}

/** Throws at a Markdown fence outside a comment. JavaScript would parse the fenced code as a template literal. */
function rejectMarkdown(source: string): void {
  const code = source.replace(/\/\*[\s\S]*?(?:\*\/|$)/g, (comment) => comment.replace(/.+/g, ''));
  const index = code.split('\n').findIndex((line) => /^(?:```+|~~~+)\w*$/.test(line.trim()));
  if (index >= 0)
    throw new ProgramError(
      'syntax',
      'This line is a Markdown code fence. Remove the fences, and any text outside them.',
      index + 1,
    );
}

/** `async` or `await` where it could be a keyword, after the character that precedes it. */
const asyncKeyword =
  /([^\p{ID_Continue}$.#])(?:async|await)(?=[\t ]+(?!in |of )[\p{ID_Continue}$#['"]|[\t ]*(?:[(*]|\/\*))/gu;

/**
 * Throws at the first `async` or `await`. An async function turns its exceptions into rejected promises, which
 * the engine does not report, so its mistakes would be invisible.
 */
function rejectAsyncCode(script: string): void {
  const found = findInCode(script, asyncKeyword);
  if (found !== null)
    throw new ProgramError('syntax', `async and await are not supported. ${asyncAdvice}`, found.line);
}

const namespaceHead = /\b(?:namespace|module)[\t ]+(\p{ID_Continue}+)(?:\.\p{ID_Continue}+)*\s*\{/gu;

/** Throws if the script uses a TypeScript namespace. Sucrase removes a namespace with all the values in it. */
function rejectNamespaceValues(source: string, script: string): void {
  for (const { 0: head, 1: name, index } of source.matchAll(namespaceHead)) {
    // Text that is still in the script belongs to a comment or a literal.
    if (script.includes(head)) continue;
    const use = new RegExp(String.raw`([^\p{ID_Continue}$.#])${name}(?![\p{ID_Continue}$:])`, 'gu');
    if (findInCode(script, use) !== null)
      throw new ProgramError(
        'syntax',
        `The namespace ${name} may contain only types. For values, use an object or an enum.`,
        source.slice(0, index).split('\n').length,
      );
  }
}

/** Finds the first match outside comments and literals. The pattern's first group is the preceding character. */
function findInCode(script: string, pattern: RegExp): { readonly line: number | null } | null {
  // The parser accepts a control character only in a comment or a literal.
  const marked = script.replace(pattern, '$1\u0001');
  if (marked === script) return null;
  try {
    transpile(marked);
    return null;
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    return error;
  }
}

function transpile(source: string): string {
  try {
    return transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true }).code;
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    const [, message = text, line] = /^(.*) \((\d+):\d+\)$/s.exec(text) ?? [];
    throw new ProgramError(
      'syntax',
      nameControlCharacters(message),
      line === undefined ? null : Number(line),
    );
  }
}

/** Replaces each control character with its code point, because it would be displayed as a space. */
function nameControlCharacters(text: string): string {
  return text.replace(
    /\p{Cc}/gu,
    (character) => `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
  );
}
