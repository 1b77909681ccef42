import { sha512 } from '@noble/hashes/sha2.js';
import { nextInt, seedRandom } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import type { Ticket } from '@quorate/runtime/wire';
import { encodeSignalStatement, type ForwardedSignal } from '../../src/net/signaling/forwarding-messages.js';
import type { MeshIdentityProvider } from '../../src/net/types.js';

const KEY_BYTES = 32;

/*
 * Fake identities for tests. A key is just the encoded id, so pages can have readable names. A signature is a
 * hash of the key and the message: it matches only that pair, but a test can forge it.
 */

export function createFakePublicKey(id: string): Uint8Array<ArrayBuffer> {
  const key = new Uint8Array(KEY_BYTES);
  key.set(new TextEncoder().encode(id));
  return key;
}

export function createFakeSignature(key: Uint8Array, bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return sha512.create().update(key).update(bytes).digest();
}

/** Creates a well-formed ticket that nobody has signed. */
export function createFakeTicket(nodeId: string, overrides: Partial<Ticket> = {}): Ticket {
  const unsigned = { issuer: '0'.repeat(64), signature: '0'.repeat(128) };
  return { nodeId, name: 'ada', watch: false, admittedMs: 1, epoch: 0, ...unsigned, ...overrides };
}

/** Creates admission checks that accept every ticket. */
export function createFakeAdmission(nodeId: string): MeshIdentityProvider['admission'] {
  return { ticket: createFakeTicket(nodeId), verify: (_, done) => done(true), isRevoked: () => false };
}

let identities = 0;

/** Creates a fake `MeshIdentityProvider` whose callbacks run asynchronously through `soon`. */
export function createFakeIdentityProvider(
  id: string,
  soon: (run: () => void) => void,
  room = 'room',
): MeshIdentityProvider {
  const publicKey = createFakePublicKey(id);
  identities += 1;
  const random = seedRandom(identities, 'identity');
  return {
    room,
    admission: createFakeAdmission(id),
    publicKey,
    nodeIdOf: (key) => new TextDecoder().decode(key.subarray(0, key.indexOf(0))),
    randomBytes: (length) => Uint8Array.from({ length }, () => nextInt(random, 0, 255)),
    sign: (bytes, done) => soon(() => done(createFakeSignature(publicKey, bytes))),
    verify: (key, bytes, signature, done) => {
      const expected = createFakeSignature(key, bytes);
      soon(() => done(expected.every((byte, index) => byte === signature[index])));
    },
  };
}

/** Creates a signal on its second hop. It is a forgery unless `signer` is its origin. */
export function createForwardedSignal(
  fields: Pick<ForwardedSignal, 'from' | 'to' | 'number'>,
  data: unknown,
  signer = fields.from,
): ForwardedSignal {
  const signal = { ...fields, session: 'test', body: encodeValue([9, data]) };
  const signature = createFakeSignature(createFakePublicKey(signer), encodeSignalStatement('room', signal));
  const credentials = { publicKey: createFakePublicKey(fields.from), ticket: createFakeTicket(fields.from) };
  return { kind: 'pass', hops: 1, ...signal, ...credentials, signature };
}
