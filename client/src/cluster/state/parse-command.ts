import { parseValueText } from '@quorate/runtime/store';
import type { Command } from '../../api/types.js';

/** The reason why a line is not a valid command. `unknown` means that it does not start with a command's verb and a path. */
export type CommandParseError = 'empty' | 'unknown' | 'path' | 'value' | 'cas' | 'extra' | 'number';

export type CommandParseResult =
  | { readonly ok: true; readonly command: Command }
  | { readonly ok: false; readonly problem: CommandParseError };

const problem = (which: CommandParseError): CommandParseResult => ({ ok: false, problem: which });

/**
 * Parses a command line such as `put /class/a 42`, `get /class/a`, `delete /class/a`, `cas /class/a 42 43`
 * or `list /class`. A value is parsed as JSON if possible and is otherwise a string. In `cas`, a
 * string with spaces needs double quotes.
 */
export function parseCommand(line: string): CommandParseResult {
  const [, verb = '', path = '', rest = ''] = /^\s*(\S*)\s*(\S*)\s*(.*?)\s*$/s.exec(line) ?? [];
  const op = verb.toLowerCase();
  if (op === '') return problem('empty');
  if (op !== 'put' && op !== 'get' && op !== 'delete' && op !== 'cas' && op !== 'list')
    return problem('unknown');
  // Without a slash it is an ordinary phrase, such as `get lunch`.
  if (!path.startsWith('/')) return problem(path.includes('/') ? 'path' : 'unknown');
  switch (op) {
    case 'put':
      if (rest === '') return problem('value');
      if (isInexact(rest)) return problem('number');
      return { ok: true, command: { op, path, value: parseValueText(rest) } };
    case 'cas': {
      const values = split(rest);
      const [from, to] = values;
      if (values.length !== 2 || from === undefined || to === undefined) return problem('cas');
      if (isInexact(from) || isInexact(to)) return problem('number');
      return { ok: true, command: { op, path, from: parseValueText(from), to: parseValueText(to) } };
    }
    case 'get':
    case 'delete':
    case 'list':
      return rest === '' ? { ok: true, command: { op, path } } : problem('extra');
  }
}

/** Splits a text at whitespace, keeping quoted strings and bracketed values intact. */
function split(text: string): readonly string[] {
  return text.match(/"(?:[^"\\]|\\.)*"|\[[^\]]*\]|\{[^}]*\}|\S+/g) ?? [];
}

const texts = /"(?:[^"\\]|\\.)*"/g;
const numbers = /-?\d+(?:\.\d+)?(?:e[+-]?\d+)?/gi;

/**
 * Returns whether parsing the value as JSON would lose digits, as happens beyond about the sixteenth. Input that is not
 * JSON stays a string and loses nothing.
 */
function isInexact(typed: string): boolean {
  if (typeof parseValueText(typed) === 'string') return false;
  const literals = typed.replaceAll(texts, '').match(numbers) ?? [];
  return literals.some((literal) => digitsOf(literal) !== digitsOf(String(Number(literal))));
}

/** Normalises a number literal to its significant digits and an exponent. */
function digitsOf(literal: string): string | null {
  const [, whole, fraction = '', exponent = '0'] =
    /^-?(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i.exec(literal) ?? [];
  if (whole === undefined) return null;
  const digits = `${whole}${fraction}`.replace(/^0+/, '');
  const short = digits.replace(/0+$/, '');
  return short === '' ? '0' : `${short}e${Number(exponent) - fraction.length + digits.length - short.length}`;
}
