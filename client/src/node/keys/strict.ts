import * as ed25519 from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { equalBytes } from '@quorate/protocols/core';

const { Point, etc } = ed25519;
/** The order of the base point. */
const order = Point.CURVE().n;

/** The y coordinates of the eight small-order points, whose order divides the cofactor (RFC 8032). */
const smallOrder = [
  '0000000000000000000000000000000000000000000000000000000000000000',
  '0100000000000000000000000000000000000000000000000000000000000000',
  'ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f',
  '26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05',
  'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a',
].map((hex) => etc.hexToBytes(hex));

/**
 * Returns true if 32 bytes encode a point that browsers may treat differently, and that must therefore be
 * rejected. Such a point has small order or a non-canonical encoding (RFC 8032 requires y < 2^255 - 19).
 */
export function isUnsafeCurvePoint(point: Uint8Array): boolean {
  const y = point.slice(0, 32);
  y[31] = (y[31] ?? 0) & 0x7f;
  const isNonCanonical =
    y[31] === 0x7f && (y[0] ?? 0) >= 0xed && y.subarray(1, 31).every((byte) => byte === 0xff);
  return isNonCanonical || smallOrder.some((small) => equalBytes(small, y));
}

/**
 * Verifies an Ed25519 signature exactly as WebCrypto does, with the cofactorless equation of RFC 8032. The
 * noble library's own `verify` is more lenient. A Byzantine node could use that difference to craft a
 * signature that only some tabs accept, which would stall the cluster.
 */
export function verifySignatureStrictly(
  publicKey: Uint8Array,
  bytes: Uint8Array,
  signature: Uint8Array,
): boolean {
  const r = signature.subarray(0, 32);
  const s = decodeScalar(signature.subarray(32));
  if (s >= order || isUnsafeCurvePoint(publicKey) || isUnsafeCurvePoint(r)) return false;
  const key = decodePoint(publicKey);
  if (key === null) return false;
  const k = etc.mod(decodeScalar(sha512(etc.concatBytes(r, publicKey, bytes))), order);
  const made = Point.BASE.multiply(s, false).subtract(key.multiply(k, false));
  return equalBytes(made.toBytes(), r);
}

/** Decodes a curve point. Returns null if the bytes are not a valid point. */
function decodePoint(bytes: Uint8Array): InstanceType<typeof Point> | null {
  try {
    return Point.fromBytes(bytes);
  } catch (error) {
    if (error instanceof Error) return null;
    throw error;
  }
}

/** Decodes a little-endian integer, as in RFC 8032. */
function decodeScalar(bytes: Uint8Array): bigint {
  return BigInt(`0x${etc.bytesToHex(bytes.slice().reverse())}`);
}
