import { createHash } from 'node:crypto';
import { roomCodeFirstWords, roomCodeSecondWords } from './words.js';

/**
 * Returns the code of a host's room: one of about eight million, such as `maple-otter-42`. It is a hash of the host's
 * id, so even a server that has just restarted can verify that another host has no right to it.
 */
export function deriveRoomCode(host: string): string {
  const hash = createHash('sha256').update(`quorate room code ${host}`).digest();
  const first = roomCodeFirstWords[hash.readUInt32BE(0) % roomCodeFirstWords.length];
  const second = roomCodeSecondWords[hash.readUInt32BE(4) % roomCodeSecondWords.length];
  return `${first}-${second}-${10 + (hash.readUInt32BE(8) % 90)}`;
}
