import { concatBytes } from '@noble/hashes/utils.js';
import { nextFloat, nextInt, nextUint32, pickRandom, type RandomState } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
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

/** Maximum length of a mutation's output. */
const maxMutatedBytes = 64 * 1024;

/** Returns up to `maxLength` random bytes. */
export function randomBytes(random: RandomState, maxLength: number): Uint8Array<ArrayBuffer> {
  return Uint8Array.from({ length: nextInt(random, 0, maxLength) }, () => nextUint32(random) & 0xff);
}

type Mutation = (random: RandomState, bytes: Uint8Array, other: Uint8Array) => Uint8Array;

const flipBit: Mutation = (random, bytes) => {
  const flipped = bytes.slice();
  if (flipped.length > 0) {
    const at = nextInt(random, 0, flipped.length - 1);
    flipped[at] = (flipped[at] ?? 0) ^ (1 << nextInt(random, 0, 7));
  }
  return flipped;
};

const cut: Mutation = (random, bytes) => bytes.slice(0, nextInt(random, 0, bytes.length));

const extend: Mutation = (random, bytes) => concatBytes(bytes, randomBytes(random, 32));

/** Overwrites one, two or four bytes, the sizes of a length field, with a boundary value. */
const corruptLength: Mutation = (random, bytes) => {
  const changed = bytes.slice();
  const at = nextInt(random, 0, Math.max(0, changed.length - 1));
  const value = pickRandom(random, [0, 1, 0x7f, 0x80, 0xff]);
  changed.fill(value, at, at + pickRandom(random, [1, 2, 4]));
  return changed;
};

/** MessagePack type bytes for scalars, strings, binary data, arrays and maps, and the reserved byte 0xc1. */
const typeBytes = [
  0xc0, 0xc1, 0xc3, 0xc6, 0xca, 0xcb, 0xcf, 0xd3, 0xdb, 0xdd, 0xdf, 0x90, 0x80, 0xd4,
] as const;

const replaceTypeByte: Mutation = (random, bytes) => {
  const changed = bytes.slice();
  if (changed.length > 0) changed[nextInt(random, 0, changed.length - 1)] = pickRandom(random, typeBytes);
  return changed;
};

const repeatPart: Mutation = (random, bytes) => {
  const from = nextInt(random, 0, bytes.length);
  const to = nextInt(random, from, bytes.length);
  return concatBytes(bytes.subarray(0, to), bytes.subarray(from));
};

const swapParts: Mutation = (random, bytes) => {
  const at = nextInt(random, 0, bytes.length);
  return concatBytes(bytes.subarray(at), bytes.subarray(0, at));
};

const splice: Mutation = (random, bytes, other) =>
  concatBytes(
    bytes.subarray(0, nextInt(random, 0, bytes.length)),
    other.subarray(nextInt(random, 0, other.length)),
  );

const changes = [
  flipBit,
  cut,
  extend,
  corruptLength,
  replaceTypeByte,
  repeatPart,
  swapParts,
  splice,
] as const;

/** Returns a copy of `bytes` with one to three random mutations, which may splice in part of `other`. */
export function mutateBytes(
  random: RandomState,
  bytes: Uint8Array,
  other: Uint8Array,
): Uint8Array<ArrayBuffer> {
  let changed = bytes;
  for (let left = nextInt(random, 1, 3); left > 0; left--)
    changed = pickRandom(random, changes)(random, changed, other);
  return new Uint8Array(changed.subarray(0, maxMutatedBytes));
}

/**
 * Names of the error classes that are thrown to reject invalid input. Any other error during fuzzing
 * indicates a bug, even if a caller would catch it.
 */
const validationErrorNames: ReadonlySet<string> = new Set([
  'WireError',
  'InvalidMessageError',
  'DetectorMessageError',
  'ValiError',
]);

export function isValidationError(error: unknown): boolean {
  return error instanceof Error && validationErrorNames.has(error.name);
}
