import { WireError } from '@quorate/protocols/encoding';
import { deflateSync, Inflate, inflateSync } from 'fflate';

/** Inputs up to this size are not compressed, because the saving is not worth the time. */
export const compressionThresholdBytes = 256;
/**
 * Number of compressed bytes inflated at a time. It is small because a chunk can expand a thousandfold before
 * the size limit is checked.
 */
const chunkBytes = 4 * 1024;
/**
 * Size of the header that holds the uncompressed length. The length lets `inflate` allocate its output once,
 * which makes it three times as fast.
 */
const lengthBytes = 4;
/**
 * Options for the fastest compression level, with small tables. Traces are so repetitive that they still
 * shrink to an eighth.
 */
const fastOptions = { level: 1, mem: 4 } as const;

/** The value of the first byte that marks the remaining bytes as uncompressed. */
const plain = 0;
const deflated = 1;
const emptyDictionary = new Uint8Array();

/**
 * Compresses bytes (RFC 1951) if that makes them smaller. `dictionary` holds likely content, and `inflate`
 * needs the same one.
 */
export function deflate(bytes: Uint8Array, dictionary = emptyDictionary): Uint8Array<ArrayBuffer> {
  const smaller =
    bytes.length <= compressionThresholdBytes ? bytes : deflateSync(bytes, { ...fastOptions, dictionary });
  const isSmaller = smaller.length + lengthBytes < bytes.length;
  const body = isSmaller ? smaller : bytes;
  const head = isSmaller ? 1 + lengthBytes : 1;
  const marked = new Uint8Array(head + body.length);
  marked[0] = isSmaller ? deflated : plain;
  if (isSmaller) new DataView(marked.buffer).setUint32(1, bytes.length);
  marked.set(body, head);
  return marked;
}

/**
 * Wraps bytes in the format that `inflate` reads, without compressing them. Used for data that does not cross
 * the network.
 */
export function wrapUncompressed(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const marked = new Uint8Array(1 + bytes.length);
  marked[0] = plain;
  marked.set(bytes, 1);
  return marked;
}

/** Returns the most bytes that `inflate` can return for this input, without decompressing it. */
export function readInflatedLength(bytes: Uint8Array): number {
  if (bytes[0] !== deflated || bytes.length <= lengthBytes) return bytes.length;
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(1);
}

/**
 * Decompresses the output of `deflate`. Throws a `WireError` if the input is malformed or the result exceeds
 * `maxBytes`.
 */
export function inflate(bytes: Uint8Array, maxBytes: number, dictionary = emptyDictionary): Uint8Array {
  if (bytes[0] === plain) {
    if (bytes.length - 1 > maxBytes) throw tooLong(maxBytes);
    return bytes.subarray(1);
  }
  if (bytes[0] !== deflated || bytes.length <= 1 + lengthBytes) throw notDeflated();
  const length = readInflatedLength(bytes);
  if (length > maxBytes) throw tooLong(maxBytes);
  // The extra byte detects a header that understates the length.
  const inflated = new Uint8Array(length + 1);
  if (inflateInto(inflated, bytes.subarray(1 + lengthBytes), dictionary) === length)
    return inflated.subarray(0, length);
  throw notDeflated();
}

/**
 * Inflates `body` into a buffer and returns the number of bytes, which differs from the declared length if
 * the header is wrong.
 */
function inflateInto(inflated: Uint8Array, body: Uint8Array, dictionary: Uint8Array): number {
  try {
    if (body.length <= chunkBytes) return inflateSync(body, { out: inflated, dictionary }).length;
    let length = 0;
    const stream = new Inflate({ dictionary }, (chunk) => {
      if (length + chunk.length > inflated.length) throw notDeflated();
      inflated.set(chunk, length);
      length += chunk.length;
    });
    for (let at = 0; at < body.length; at += chunkBytes)
      stream.push(body.subarray(at, at + chunkBytes), at + chunkBytes >= body.length);
    return length;
  } catch (error) {
    throw error instanceof WireError ? error : notDeflated();
  }
}

function notDeflated(): WireError {
  return new WireError('malformed', 'the compressed data is invalid or truncated');
}

function tooLong(maxBytes: number): WireError {
  return new WireError('oversized', `more than ${maxBytes} bytes when inflated`);
}
