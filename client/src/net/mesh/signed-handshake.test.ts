// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_SIGNED_HANDSHAKE_BYTES } from './link-messages.js';
import {
  checkSignedHandshakeData,
  decodeSignedHandshakeData,
  encodeSignedHandshakeData,
  type HandshakeParty,
  type SignedHandshakeData,
} from './signed-handshake.js';

const bytes32 = fc.uint8Array({ minLength: 32, maxLength: 32 });
const party = fc.record<HandshakeParty>({
  id: fc.string({ maxLength: 26 }),
  key: bytes32,
  nonce: bytes32,
  fingerprint: bytes32,
});
const statement = fc.record<SignedHandshakeData>({
  room: fc.string({ maxLength: 20 }),
  signer: party,
  verifier: party,
});
/**
 * Strings that differ only in where one field ends and the next begins, which an ambiguous encoding would
 * confuse.
 */
const text = fc.constantFrom('', 'a', 'aa', 'ab', 'b', 'a\u0000', '\u0000a');
const similarStatements = fc.record<SignedHandshakeData>({
  room: text,
  signer: fc.record<HandshakeParty>({ id: text, key: small(), nonce: small(), fingerprint: small() }),
  verifier: fc.record<HandshakeParty>({ id: text, key: small(), nonce: small(), fingerprint: small() }),
});

function small(): fc.Arbitrary<Uint8Array> {
  return fc.constantFrom(new Uint8Array(32), new Uint8Array(32).fill(97), new Uint8Array(32).fill(196));
}

const filled = (byte: number): Uint8Array => new Uint8Array(32).fill(byte);
const expected: SignedHandshakeData = {
  room: 'maple-otter-42',
  signer: { id: 'b'.repeat(26), key: filled(1), nonce: filled(2), fingerprint: filled(3) },
  verifier: { id: 'a'.repeat(26), key: filled(4), nonce: filled(5), fingerprint: filled(6) },
};

describe('encoding the statement that a tab signs in the link handshake', () => {
  it('round-trips a statement', () => {
    fc.assert(
      fc.property(statement, (message) => {
        expect(decodeSignedHandshakeData(encodeSignedHandshakeData(message))).toEqual(message);
      }),
    );
  });

  it('encodes different statements as different bytes', () => {
    fc.assert(
      fc.property(similarStatements, similarStatements, (one, other) => {
        const isSame = JSON.stringify(one) === JSON.stringify(other);
        expect(encodeSignedHandshakeData(one).join() === encodeSignedHandshakeData(other).join()).toBe(
          isSame,
        );
      }),
      { numRuns: 2_000 },
    );
  });

  it('fits the size limit with ids and a room code of maximum length', () => {
    const longest = encodeSignedHandshakeData({ ...expected, room: 'x'.repeat(64) });
    expect(longest.length).toBeLessThanOrEqual(MAX_SIGNED_HANDSHAKE_BYTES);
  });

  it('starts with a domain separation tag', () => {
    const encoded = encodeSignedHandshakeData(expected);
    expect(new TextDecoder().decode(encoded.subarray(0, 21))).toBe('quorate link proof 1\n');
    expect(decodeSignedHandshakeData(encoded.subarray(21))).toBeNull();
  });

  it('decodes invalid bytes as null and never throws', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 64 }), (bytes) => {
        const tag = encodeSignedHandshakeData(expected).subarray(0, 21);
        expect(decodeSignedHandshakeData(bytes)).toBeNull();
        expect(decodeSignedHandshakeData(new Uint8Array([...tag, ...bytes]))).toBeNull();
      }),
    );
  });
});

describe('checking the statement that a peer signed in the link handshake', () => {
  const problem = (change: Partial<SignedHandshakeData>) =>
    checkSignedHandshakeData(expected, encodeSignedHandshakeData({ ...expected, ...change }));
  const signer = (change: Partial<HandshakeParty>) => problem({ signer: { ...expected.signer, ...change } });
  const verifier = (change: Partial<HandshakeParty>) =>
    problem({ verifier: { ...expected.verifier, ...change } });

  it('accepts a statement that matches the expected one', () => {
    expect(problem({})).toBeNull();
  });

  it('reports a man-in-the-middle attack when only the certificate fingerprints differ', () => {
    expect(signer({ fingerprint: filled(9) })).toBe('fingerprint-swapped');
    expect(verifier({ fingerprint: filled(9) })).toBe('fingerprint-swapped');
    expect(
      problem({
        signer: { ...expected.signer, fingerprint: expected.verifier.fingerprint },
        verifier: { ...expected.verifier, fingerprint: expected.signer.fingerprint },
      }),
    ).toBe('fingerprint-swapped');
  });

  it('reports a replay attack for a statement made for another link, peer, direction or room', () => {
    for (const change of [{ id: 'c' }, { key: filled(9) }, { nonce: filled(9) }]) {
      expect(signer(change)).toBe('proof-replayed');
      expect(verifier(change)).toBe('proof-replayed');
    }
    expect(problem({ room: 'amber-fox-17' })).toBe('proof-replayed');
    expect(problem({ signer: expected.verifier, verifier: expected.signer })).toBe('proof-replayed');
    expect(problem({ room: 'amber-fox-17', signer: { ...expected.signer, fingerprint: filled(9) } })).toBe(
      'proof-replayed',
    );
  });

  it('rejects a malformed statement or one with trailing bytes', () => {
    expect(checkSignedHandshakeData(expected, new Uint8Array())).toBe('proof-invalid');
    expect(
      checkSignedHandshakeData(expected, new Uint8Array([...encodeSignedHandshakeData(expected), 0])),
    ).toBe('proof-invalid');
  });
});
