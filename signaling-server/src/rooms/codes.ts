import { randomInt } from 'node:crypto';
import { firstWords, secondWords } from './words.js';

function pick(words: readonly string[]): string {
  const word = words[randomInt(words.length)];
  if (word === undefined) throw new Error('The word list is empty.');
  return word;
}

/**
 * Returns one of about eight million room codes, such as `maple-otter-42`, using cryptographic randomness.
 */
export function randomCode(): string {
  return `${pick(firstWords)}-${pick(secondWords)}-${randomInt(10, 100)}`;
}

/**
 * Generates room codes until `isTaken` returns false. This terminates quickly, because the room limit is far
 * below the number of codes.
 */
export function freeCode(isTaken: (code: string) => boolean, draw: () => string = randomCode): string {
  let code = draw();
  while (isTaken(code)) code = draw();
  return code;
}
