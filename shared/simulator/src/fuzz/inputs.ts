import { nextFloat, pickRandom, type RandomState } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { mutateBytes, randomBytes } from './bytes.js';
import { mutateValue } from './values.js';

/**
 * Generates a malformed input from `valid` samples, each of which is `headerBytes` of header and an encoded
 * value. One fifth of the outputs are random bytes, two fifths are byte mutations, and two fifths are
 * re-encoded value mutations.
 */
export function generateMalformedBytes(
  random: RandomState,
  valid: readonly Uint8Array[],
  headerBytes = 0,
): Uint8Array<ArrayBuffer> {
  const kind = nextFloat(random);
  if (kind < 0.2) return randomBytes(random, 200);
  const base = pickRandom(random, valid);
  const other = pickRandom(random, valid);
  if (kind < 0.6) return mutateBytes(random, base, other);
  const value = decodeValue(base.subarray(headerBytes));
  const changed = mutateValue(random, value, decodeValue(other.subarray(headerBytes)));
  const body = tryEncode(changed) ?? mutateBytes(random, base.subarray(headerBytes), other);
  const bytes = new Uint8Array(headerBytes + body.length);
  bytes.set(base.subarray(0, headerBytes));
  bytes.set(body, headerBytes);
  return bytes;
}

/** Encodes a value, or returns null if the encoder rejects it for being nested too deeply. */
function tryEncode(value: unknown): Uint8Array | null {
  try {
    return encodeValue(value);
  } catch (error) {
    if (error instanceof Error) return null;
    throw error;
  }
}
