import { type Lie, nextInt, type RandomState } from '../../core/index.js';

/** The fields that a broadcast message has in every protocol: a sequence number and a payload. */
type Carried = { readonly sequence: number; readonly payload: Uint8Array };

/**
 * Corrupts a broadcast message. `other-order` alters the payload in the same way for all receivers,
 * `other-digest` alters a random byte, and `other-sequence` changes the sequence number. Returns null for
 * other mutations.
 */
export function forgeCarried<Message extends Carried>(
  message: Message,
  lie: Lie,
  random: RandomState,
): Message | null {
  const { payload, sequence } = message;
  switch (lie) {
    case 'other-order':
      return { ...message, payload: flipped(payload, payload.length - 1) };
    case 'other-digest':
      return { ...message, payload: flipped(payload, nextInt(random, 0, Math.max(0, payload.length - 1))) };
    case 'other-sequence':
      return { ...message, sequence: further(sequence, random) };
    default:
      return null;
  }
}

/** Returns the sequence number increased by a random amount from 1 to 3. */
export function further(sequence: number, random: RandomState): number {
  return sequence + nextInt(random, 1, 3);
}

/**
 * Returns a copy with the lowest bit of one byte flipped, so that text remains text. An empty payload becomes
 * a single byte.
 */
function flipped(payload: Uint8Array, at: number): Uint8Array {
  if (payload.length === 0) return Uint8Array.of(0);
  const other = payload.slice();
  other[at] = (other[at] ?? 0) ^ 1;
  return other;
}
