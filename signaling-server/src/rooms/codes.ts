import { randomInt } from 'node:crypto';
import { firstCodeWords, secondCodeWords } from './words.js';

function pick(words: readonly string[]): string {
  const word = words[randomInt(words.length)];
  if (word === undefined) throw new Error('The word list is empty.');
  return word;
}

/**
 * Returns one of about eight million room codes, such as `maple-otter-42`, using cryptographic randomness.
 */
export function randomRoomCode(): string {
  return `${pick(firstCodeWords)}-${pick(secondCodeWords)}-${randomInt(10, 100)}`;
}

/**
 * Generates room codes until `isTaken` returns false. This terminates quickly, because the room limit is far
 * below the number of codes.
 */
export function unusedRoomCode(
  isTaken: (code: string) => boolean,
  generate: () => string = randomRoomCode,
): string {
  let code = generate();
  while (isTaken(code)) code = generate();
  return code;
}
