import { randomInt } from 'node:crypto';
import { roomCodeFirstWords, roomCodeSecondWords } from './words.js';

function pick(words: readonly string[]): string {
  const word = words[randomInt(words.length)];
  if (word === undefined) throw new Error('The word list is empty.');
  return word;
}

/**
 * Returns one of about eight million room codes, such as `maple-otter-42`, using cryptographic randomness.
 */
export function generateRoomCode(): string {
  return `${pick(roomCodeFirstWords)}-${pick(roomCodeSecondWords)}-${randomInt(10, 100)}`;
}

/**
 * Generates room codes until `isTaken` returns false. This terminates quickly, because the room limit is far
 * below the number of codes.
 */
export function generateUnusedRoomCode(
  isTaken: (code: string) => boolean,
  generate: () => string = generateRoomCode,
): string {
  let code = generate();
  while (isTaken(code)) code = generate();
  return code;
}
