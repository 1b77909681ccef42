import { type MutationKind, nextInt, type RandomState } from '../../../core/index.js';

/** The fields that a broadcast message has in every protocol: a sequence number and a payload. */
type SequencedPayload = { readonly sequence: number; readonly payload: Uint8Array };

/**
 * Returns a corrupted copy of a broadcast message, for a Byzantine node to send. The `mutation` selects what
 * changes:
 * - `reorder`: the last byte of the payload
 * - `alter-digest`: a random byte of the payload
 * - `alter-sequence`: the sequence number
 *
 * Returns null for any other mutation.
 */
export function corruptBroadcastMessage<Message extends SequencedPayload>(
  message: Message,
  mutation: MutationKind,
  random: RandomState,
): Message | null {
  const { payload, sequence } = message;
  switch (mutation) {
    case 'reorder':
      return { ...message, payload: flipBit(payload, payload.length - 1) };
    case 'alter-digest':
      return { ...message, payload: flipBit(payload, nextInt(random, 0, Math.max(0, payload.length - 1))) };
    case 'alter-sequence':
      return { ...message, sequence: addRandomSequenceOffset(sequence, random) };
    default:
      return null;
  }
}

/** Returns the sequence number increased by a random amount from 1 to 3. */
export function addRandomSequenceOffset(sequence: number, random: RandomState): number {
  return sequence + nextInt(random, 1, 3);
}

/**
 * Returns a copy of the payload with the lowest bit flipped in the byte at index `at`. Changing only that bit
 * keeps text readable. An empty payload becomes a single byte.
 */
function flipBit(payload: Uint8Array, at: number): Uint8Array {
  if (payload.length === 0) return Uint8Array.of(0);
  const other = payload.slice();
  other[at] = (other[at] ?? 0) ^ 1;
  return other;
}
