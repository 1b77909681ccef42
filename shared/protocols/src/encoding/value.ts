import { Decoder, Encoder } from '@msgpack/msgpack';
import { isWellFormed, utf8Length } from '../core/index.js';
import { encodedValueLimits, type SizeLimits, validateMessagePackStructure } from './validate-structure.js';
import { WireError } from './wire-error.js';

const encoderOptions = { ignoreUndefined: true, maxDepth: encodedValueLimits.maxDepth } as const;
/**
 * An encoder whose buffer grows beyond this size is replaced, so that one large snapshot does not hold memory
 * permanently.
 */
const maxRetainedBufferBytes = 1024 * 1024;

let encoder = new Encoder(encoderOptions);
let canonicalEncoder = new Encoder({ ...encoderOptions, sortKeys: true });
const decoder = new Decoder();

/**
 * Encodes plain data (numbers, strings, booleans, null, `Uint8Array`, and arrays and objects of these) as
 * MessagePack. Preserves key order and omits undefined fields. Throws on any other value, which indicates a
 * bug in the caller.
 */
export function encodeValue(value: unknown): Uint8Array<ArrayBuffer> {
  const bytes = encoder.encode(value);
  if (bytes.length > maxRetainedBufferBytes) encoder = new Encoder(encoderOptions);
  return bytes;
}

/** Returns the number of bytes that `encodeValue` would produce. */
export function computeEncodedLength(value: unknown): number {
  if (typeof value === 'string' && isWellFormed(value)) {
    // MessagePack's fixstr and str 8 formats. The store measures three strings in each write.
    const bytes = utf8Length(value);
    if (bytes < 256) return bytes + (bytes < 32 ? 1 : 2);
  }
  const { length } = encoder.encodeSharedRef(value);
  if (length > maxRetainedBufferBytes) encoder = new Encoder(encoderOptions);
  return length;
}

/** Like `encodeValue`, but prepends the byte `first` without an extra copy. */
export function encodeValueWithPrefix(first: number, value: unknown): Uint8Array {
  const shared = encoder.encodeSharedRef(value);
  const bytes = new Uint8Array(shared.length + 1);
  bytes[0] = first;
  bytes.set(shared, 1);
  if (bytes.length > maxRetainedBufferBytes) encoder = new Encoder(encoderOptions);
  return bytes;
}

/**
 * Like `encodeValue`, but sorts object keys so that equal data gives equal bytes. Used for digests and
 * signatures.
 */
export function encodeCanonical(value: unknown): Uint8Array {
  const bytes = canonicalEncoder.encode(value);
  if (bytes.length > maxRetainedBufferBytes)
    canonicalEncoder = new Encoder({ ...encoderOptions, sortKeys: true });
  return bytes;
}

/**
 * Decodes data that this browser stored itself, without size limits. Throws the decoder's own error on
 * invalid input.
 */
export function decodeTrustedValue(bytes: Uint8Array): unknown {
  return decoder.decode(bytes);
}

/**
 * Decodes untrusted output of `encodeValue`, or throws a `WireError`. Binary fields are views into `bytes`,
 * not copies.
 */
export function decodeValue(bytes: Uint8Array, limits?: SizeLimits): unknown {
  validateMessagePackStructure(bytes, limits);
  try {
    return decoder.decode(bytes);
  } catch {
    // Use a fixed message: the store returns it in results, and engine messages differ between browsers.
    throw new WireError('malformed', 'invalid encoded value: it has a forbidden object key');
  }
}

/** Like `decodeValue`, but returns null if the bytes are invalid. */
export function tryDecodeValue(bytes: Uint8Array): unknown {
  try {
    return decodeValue(bytes);
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}

/** Maximum number of characters in the preview of a delivered payload. */
export const maxPayloadPreviewLength = 64;
