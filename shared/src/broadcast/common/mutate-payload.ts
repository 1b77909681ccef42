import { type MutationKind, nextInt, type RandomState } from '../../core/index.js';

/** The fields that a broadcast message has in every protocol: a sequence number and a payload. */
type SequencedPayload = { readonly sequence: number; readonly payload: Uint8Array };

/**
 * Corrupts a broadcast message. `reorder` alters the payload in the same way for all receivers,
 * `alter-digest` alters a random byte, and `alter-sequence` changes the sequence number. Returns null for
 * other mutations.
 */
export function mutateBroadcast<Message extends SequencedPayload>(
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
      return { ...message, sequence: increaseSequenceRandomly(sequence, random) };
    default:
      return null;
  }
}

/** Returns the sequence number increased by a random amount from 1 to 3. */
export function increaseSequenceRandomly(sequence: number, random: RandomState): number {
  return sequence + nextInt(random, 1, 3);
}

/**
 * Returns a copy with the lowest bit of one byte flipped, so that text remains text. An empty payload becomes
 * a single byte.
 */
function flipBit(payload: Uint8Array, at: number): Uint8Array {
  if (payload.length === 0) return Uint8Array.of(0);
  const other = payload.slice();
  other[at] = (other[at] ?? 0) ^ 1;
  return other;
}
