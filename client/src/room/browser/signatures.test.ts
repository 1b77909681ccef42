import { describe, expect, it } from 'vitest';
import { createFakeAdmission } from '../../../testing/net/virtual-identity.js';
import { deriveNodeId, generateKeys, signWithKeys } from '../../node/keys/index.js';
import { createMeshIdentityProvider, createSigner } from './signatures.js';

const room = 'maple-otter-42';
const bytes = new TextEncoder().encode('what is signed');

async function identity() {
  const keys = await generateKeys();
  const { publicKey } = keys;
  const sign = (message: Uint8Array) => signWithKeys(keys, message);
  return createMeshIdentityProvider(
    room,
    createSigner({ nodeId: deriveNodeId(publicKey), publicKey, sign }),
    createFakeAdmission('ada'),
  );
}

describe('the identity provider for peer-to-peer links', () => {
  it('verifies a peer’s signature, and rejects a wrong key or altered data', async () => {
    const [a, b] = [await identity(), await identity()];
    const signature = await new Promise<Uint8Array>((resolve, reject) =>
      a.sign(bytes, (signed) => (signed === null ? reject(new Error('not signed')) : resolve(signed))),
    );
    const holds = (key: Uint8Array, message: Uint8Array) =>
      new Promise((resolve) => b.verify(key, message, signature, resolve));
    expect(await holds(a.publicKey, bytes)).toBe(true);
    expect(await holds(b.publicKey, bytes)).toBe(false);
    expect(await holds(a.publicKey, bytes.subarray(1))).toBe(false);
    expect(b.nodeIdOf(a.publicKey)).toBe(deriveNodeId(a.publicKey));
    expect(a.room).toBe(room);
  });

  it('calls the signing callback asynchronously', async () => {
    const a = await identity();
    let isWithin = true;
    const answered = new Promise<boolean>((resolve) => a.sign(bytes, () => resolve(isWithin)));
    isWithin = false;
    expect(await answered).toBe(false);
  });
});
