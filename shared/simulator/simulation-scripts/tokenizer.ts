/** Thrown for an invalid script or one that cannot continue. Line and column start at 1. */
export class ScriptError extends Error {
  override readonly name = 'ScriptError';

  constructor(
    readonly line: number,
    readonly column: number,
    readonly why: string,
  ) {
    super(`line ${line}, column ${column}: ${why}`);
  }
}

export type ScriptToken = { readonly text: string; readonly column: number };

const closing: { readonly [opening: string]: string } = { '{': '}', '[': ']' };

/**
 * Splits a script command into tokens at whitespace. A JSON value counts as one token, and `#` starts a
 * comment.
 */
export function tokenizeCommand(source: string, line: number): readonly ScriptToken[] {
  const words: ScriptToken[] = [];
  let at = 0;
  while (at < source.length) {
    const letter = source.charAt(at);
    if (letter === '#') break;
    if (letter === ' ' || letter === '\t') {
      at += 1;
      continue;
    }
    const end = endOfWord(source, at, line);
    words.push({ text: source.slice(at, end), column: at + 1 });
    at = end;
  }
  return words;
}

function endOfWord(source: string, start: number, line: number): number {
  const first = source.charAt(start);
  if (first === '"') return endOfText(source, start, line);
  if (first in closing) return endOfNested(source, start, line);
  let at = start;
  while (at < source.length && !' \t'.includes(source.charAt(at))) at += 1;
  return at;
}

/** Returns the position just after the closing quote of the string literal that begins at `start`. */
function endOfText(source: string, start: number, line: number): number {
  for (let at = start + 1; at < source.length; at++) {
    const letter = source.charAt(at);
    if (letter === '\\') at += 1;
    else if (letter === '"') return at + 1;
  }
  throw new ScriptError(line, start + 1, 'this text has no closing quote: end it with "');
}

function endOfNested(source: string, start: number, line: number): number {
  const open: string[] = [];
  for (let at = start; at < source.length; at++) {
    const letter = source.charAt(at);
    const ends = closing[letter];
    if (letter === '"') at = endOfText(source, at, line) - 1;
    else if (ends !== undefined) open.push(ends);
    else if (letter === open.at(-1)) open.pop();
    if (open.length === 0) return at + 1;
  }
  throw new ScriptError(line, start + 1, `this JSON does not end: close it with ${open.at(-1)}`);
}

/** Reads the tokens of one script command from left to right. */
export class TokenReader {
  readonly #words: readonly ScriptToken[];
  readonly #line: number;
  readonly #end: number;
  #at = 0;

  constructor(source: string, line: number) {
    this.#words = tokenizeCommand(source, line);
    this.#line = line;
    const last = this.#words.at(-1);
    this.#end = last === undefined ? 1 : last.column + last.text.length;
  }

  get done(): boolean {
    return this.#at >= this.#words.length;
  }

  /**
   * Returns the next token, or the one `ahead` positions after it, without consuming it. Returns an empty
   * string if there is none.
   */
  peek(ahead = 0): string {
    return this.#words[this.#at + ahead]?.text ?? '';
  }

  /** Consumes the next token. If there is none, throws an error stating that `what` was expected. */
  take(what: string): ScriptToken {
    const word = this.#words[this.#at];
    if (word === undefined) this.fail(`write ${what} here`);
    this.#at += 1;
    return word;
  }

  /** Consumes the next token if it equals `text`. */
  takeIf(text: string): boolean {
    if (this.peek() !== text || this.done) return false;
    this.#at += 1;
    return true;
  }

  takeWord(...texts: readonly string[]): string {
    const word = this.take(texts.join(' or '));
    if (!texts.includes(word.text)) this.fail(`write ${texts.join(' or ')} instead of ${word.text}`, word);
    return word.text;
  }

  end(): void {
    const word = this.#words[this.#at];
    if (word !== undefined) {
      const what = `the command is complete before ${word.text}`;
      this.fail(`${what}: remove it, or write it on a line of its own`, word);
    }
  }

  /**
   * Throws a `ScriptError` at the position of the given token, or at the end of the line if there is none.
   */
  fail(why: string, word: ScriptToken | undefined = this.#words[this.#at]): never {
    throw new ScriptError(this.#line, word?.column ?? this.#end, why);
  }
}
