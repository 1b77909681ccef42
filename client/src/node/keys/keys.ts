import * as ed25519 from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';
import { evictOldest } from '@quorate/protocols/core';
import { withTimeout } from '../../browser/request.js';
import { queueCpuHeavyTask } from './cpu-task-queue.js';
import { isUnsafeCurvePoint, verifySignatureStrictly } from './strict.js';

ed25519.hashes.sha512 = sha512;

/**
 * An Ed25519 key pair as stored in IndexedDB. The private key is either a non-extractable `CryptoKey` or a
 * raw seed.
 */
export type StoredKeys = {
  readonly publicKey: Uint8Array<ArrayBuffer>;
  readonly privateKey: CryptoKey | Uint8Array<ArrayBuffer>;
};

/**
 * Generates an Ed25519 key pair, using WebCrypto if it supports the curve and the noble library otherwise.
 */
export async function generateKeys(): Promise<StoredKeys> {
  if (!(await hasWebCryptoEd25519())) return generateKeysWithRawSeed();
  const pair = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  if (!('privateKey' in pair)) throw new TypeError('expected an Ed25519 key pair');
  const publicKey = new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey));
  return { publicKey, privateKey: pair.privateKey };
}

/**
 * Generates an Ed25519 key pair with the noble library. The private key is a raw seed, which can be stored
 * even in browsers that cannot store a `CryptoKey`.
 */
export function generateKeysWithRawSeed(privateKey = crypto.getRandomValues(new Uint8Array(32))): StoredKeys {
  return { privateKey, publicKey: ed25519.getPublicKey(privateKey).slice() };
}

export async function signWithKeys({ privateKey }: StoredKeys, bytes: Uint8Array): Promise<Uint8Array> {
  if (privateKey instanceof Uint8Array) return queueCpuHeavyTask(() => ed25519.sign(bytes, privateKey));
  return new Uint8Array(await crypto.subtle.sign('Ed25519', privateKey, bytes.slice()));
}

/**
 * Resolves to whether `signature` is a valid signature of `bytes` under `publicKey`. The result is the same
 * with and without WebCrypto. Never throws; a malformed key or signature gives false.
 */
export async function verifySignature(
  publicKey: Uint8Array,
  bytes: Uint8Array,
  signature: Uint8Array,
): Promise<boolean> {
  if (publicKey.length !== 32 || signature.length !== 64) return false;
  // This runs on the caller's thread, which may also be running the protocol.
  if (!(await hasWebCryptoEd25519()))
    return queueCpuHeavyTask(() => verifySignatureStrictly(publicKey, bytes, signature));
  if (isUnsafeCurvePoint(publicKey) || isUnsafeCurvePoint(signature)) return false;
  const key = await importedKey(publicKey);
  return key !== null && crypto.subtle.verify('Ed25519', key, signature.slice(), bytes.slice());
}

/**
 * Maximum number of cached imported keys, well above the number of tabs in a room. Importing a key costs as
 * much as verifying a signature.
 */
const maxImportedKeys = 256;
const imported = new Map<string, Promise<CryptoKey | null>>();

function importedKey(publicKey: Uint8Array): Promise<CryptoKey | null> {
  const name = publicKey.join();
  const known = imported.get(name);
  if (known !== undefined) return known;
  const key = crypto.subtle
    .importKey('raw', publicKey.slice(), 'Ed25519', true, ['verify'])
    .catch(() => null);
  imported.set(name, key);
  evictOldest(imported, maxImportedKeys);
  return key;
}

let ed25519Supported: Promise<boolean> | undefined;
/** The timeout for the WebCrypto self-test. An implementation slower than this is too slow for a node. */
const webCryptoTestTimeoutMs = 3_000;

/**
 * Resolves to whether WebCrypto supports every Ed25519 operation needed here. It does not over plain HTTP or
 * in browsers from before 2025.
 */
function hasWebCryptoEd25519(): Promise<boolean> {
  ed25519Supported ??= withTimeout(tryWebCrypto(), webCryptoTestTimeoutMs).catch(() => false);
  return ed25519Supported;
}

async function tryWebCrypto(): Promise<boolean> {
  const { subtle } = crypto;
  const pair = await subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  if (!('privateKey' in pair)) return false;
  const bytes = new Uint8Array(1);
  const signature = await subtle.sign('Ed25519', pair.privateKey, bytes);
  const publicKey = await subtle.exportKey('raw', pair.publicKey);
  const key = await subtle.importKey('raw', publicKey, 'Ed25519', true, ['verify']);
  return subtle.verify('Ed25519', key, signature, bytes);
}
