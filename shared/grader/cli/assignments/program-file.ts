import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { programLimits } from '../../src/sdk/index.js';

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
