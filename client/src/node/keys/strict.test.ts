import * as ed25519 from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { expect, test } from 'vitest';
import { verifySignature } from './keys.js';
import { isUnsafeCurvePoint, verifySignatureStrictly } from './strict.js';

const { Point, etc } = ed25519;
const order = Point.CURVE().n;
const message = new TextEncoder().encode('vote');
const numberOf = (bytes: Uint8Array): bigint => BigInt(`0x${etc.bytesToHex(bytes.toReversed())}`);
const bytesOf = (value: bigint): Uint8Array =>
  etc.hexToBytes(value.toString(16).padStart(64, '0')).toReversed();

/** A point of order 8. Its multiples are the eight small-order points. */
const torsion = Point.fromHex('c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a');

/**
 * Creates a signature with the secret scalar `a`, adding the point `extra` to R and `extraKey` to the public
 * key.
 */
function signed(extra = Point.ZERO, extraKey = Point.ZERO, r = 12_345n, a = 6_789n) {
  const key = Point.BASE.multiply(a).add(extraKey).toBytes();
  const point = (r === 0n ? Point.ZERO : Point.BASE.multiply(r)).add(extra).toBytes();
  const k = etc.mod(numberOf(sha512(etc.concatBytes(point, key, message))), order);
  const s = etc.mod(r + k * a, order);
  return { key, signature: etc.concatBytes(point, bytesOf(s)), s, point };
}

test('only small-order Ed25519 points and non-canonical encodings are flagged as unsafe', () => {
  const multiples = Array.from({ length: 8 }, (_, i) => torsion.multiply(BigInt(i + 1), false));
  expect(new Set(multiples.map((point) => point.toHex())).size).toBe(8);
  expect(multiples.every((point) => point.isSmallOrder() && isUnsafeCurvePoint(point.toBytes()))).toBe(true);
  expect(isUnsafeCurvePoint(Point.BASE.toBytes())).toBe(false);
  expect(isUnsafeCurvePoint(bytesOf(2n ** 255n - 19n + 3n))).toBe(true);
  expect(isUnsafeCurvePoint(bytesOf(2n ** 255n - 19n - 2n))).toBe(false);
});

test('the noble library and WebCrypto agree on signatures that were crafted to make Ed25519 verifiers disagree', async () => {
  const valid = signed();
  const offByTorsion = signed(torsion);
  const cases = {
    valid,
    offByTorsion,
    withNoR: signed(Point.ZERO, Point.ZERO, 0n),
    withALargerS: { key: valid.key, signature: etc.concatBytes(valid.point, bytesOf(valid.s + order)) },
  };
  // noble's own verification accepts this signature, which is why verifySignatureStrictly exists.
  expect(ed25519.verify(offByTorsion.signature, message, offByTorsion.key, { zip215: false })).toBe(true);
  const verdicts: { [name: string]: readonly boolean[] } = {};
  for (const [name, { key, signature }] of Object.entries(cases))
    verdicts[name] = [
      await verifySignature(key, message, signature),
      verifySignatureStrictly(key, message, signature),
    ];
  expect(verdicts).toEqual({
    valid: [true, true],
    offByTorsion: [false, false],
    withNoR: [false, false],
    withALargerS: [false, false],
  });
});

test('the noble library and WebCrypto agree on signatures from a public key that has a small-order component', async () => {
  const verdicts: boolean[] = [];
  for (let r = 1n; r <= 32n; r += 1n) {
    const { key, signature } = signed(Point.ZERO, torsion, r);
    const isValid = await verifySignature(key, message, signature);
    expect(verifySignatureStrictly(key, message, signature)).toBe(isValid);
    verdicts.push(isValid);
  }
  expect(new Set(verdicts)).toEqual(new Set([true, false]));
});

test('the noble library and WebCrypto both accept ordinary signatures and reject corrupted ones', async () => {
  for (let i = 0; i < 20; i += 1) {
    const seed = crypto.getRandomValues(new Uint8Array(32));
    const key = ed25519.getPublicKey(seed);
    const signature = ed25519.sign(message, seed);
    expect([
      await verifySignature(key, message, signature),
      verifySignatureStrictly(key, message, signature),
    ]).toEqual([true, true]);
    signature[i] = (signature[i] ?? 0) ^ 1;
    expect([
      await verifySignature(key, message, signature),
      verifySignatureStrictly(key, message, signature),
    ]).toEqual([false, false]);
  }
});
