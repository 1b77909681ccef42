import * as ed25519 from '@noble/ed25519';
import { describe, expect, it } from 'vitest';
import { deriveNodeId, generateKeys, signWithKeys, verifySignature } from '../keys/index.js';
import { getNextNumberedName } from './claim.js';

const text = (words: string): Uint8Array => new TextEncoder().encode(words);

describe('node ids', () => {
  it('encodes base32 as in RFC 4648, in lower case and without padding', () => {
    expect(deriveNodeId(new Uint8Array(32))).toBe('mzuhvlpymk6xo3epygfy5h4oea');
  });

  it('derives a 26-character id from the public key alone', async () => {
    const { publicKey } = await generateKeys();
    expect(deriveNodeId(publicKey)).toMatch(/^[a-z2-7]{26}$/);
    expect(deriveNodeId(publicKey.slice())).toBe(deriveNodeId(publicKey));
    expect(deriveNodeId((await generateKeys()).publicKey)).not.toBe(deriveNodeId(publicKey));
  });
});

describe('signatures', () => {
  it('verifies signatures from the noble library with WebCrypto, and vice versa', async () => {
    const seed = Uint8Array.from({ length: 32 }, (_, at) => at);
    const publicKey = ed25519.getPublicKey(seed).slice();
    const byNoble = await signWithKeys({ publicKey, privateKey: seed }, text('vote'));
    expect(await verifySignature(publicKey, text('vote'), byNoble)).toBe(true);
    const keys = await generateKeys();
    const byWebCrypto = await signWithKeys(keys, text('vote'));
    expect(ed25519.verify(byWebCrypto, text('vote'), keys.publicKey, { zip215: false })).toBe(true);
  });

  it('rejects a signature for other bytes, from another key, or with malformed input', async () => {
    const keys = await generateKeys();
    const signature = await signWithKeys(keys, text('vote'));
    expect(await verifySignature(keys.publicKey, text('vote'), signature)).toBe(true);
    expect(await verifySignature(keys.publicKey, text('veto'), signature)).toBe(false);
    expect(await verifySignature((await generateKeys()).publicKey, text('vote'), signature)).toBe(false);
    expect(await verifySignature(keys.publicKey, text('vote'), signature.subarray(1))).toBe(false);
    expect(await verifySignature(keys.publicKey.subarray(1), text('vote'), signature)).toBe(false);
    expect(await verifySignature(new Uint8Array(32).fill(255), text('vote'), signature)).toBe(false);
  });

  it('generates a non-extractable private key', async () => {
    const { privateKey } = await generateKeys();
    expect(privateKey).toMatchObject({ extractable: false });
  });
});

describe('getNextNumberedName', () => {
  it('appends a number to a name or increments the existing one', () => {
    expect(getNextNumberedName('tiger')).toBe('tiger 2');
    expect(getNextNumberedName('tiger 2')).toBe('tiger 3');
    expect(getNextNumberedName('tiger 9')).toBe('tiger 10');
    expect(getNextNumberedName('agent 1')).toBe('agent 1 2');
    expect(getNextNumberedName('2')).toBe('2 2');
    expect(getNextNumberedName('호랑이')).toBe('호랑이 2');
  });

  it('never exceeds the maximum name length', () => {
    expect(getNextNumberedName('🐯'.repeat(32))).toBe(`${'🐯'.repeat(30)} 2`);
    expect([...getNextNumberedName(`${'a'.repeat(30)} 9`)]).toHaveLength(32);
  });
});
