import { bytesToHex } from '@noble/hashes/utils.js';
// @module-tag seeded

import { isDeepStrictEqual } from 'node:util';
import { sha256 } from '@noble/hashes/sha2.js';
import { maxCounter } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { encodeCoHostList, encodePolicy } from '@quorate/runtime/wire';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createFakeSignature } from '../../../../testing/net/virtual-identity.js';
import {
  createSigner,
  openTestRoom,
  runSigningSynchronously,
  signChange,
  testRoomCode,
  verifyFakeSignature,
} from '../../../../testing/room/fixtures.js';
import type { RoomDocument } from './document.js';
import { signFirstDocumentVersion, signNextDocumentVersion } from './sign-document.js';
import {
  compareDocumentVersions,
  decodeDocumentVersion,
  extractPolicy,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
  verifyDocumentSignatures,
} from './signed.js';

const [host, ada, eve] = [createSigner(), createSigner(), createSigner()];
const first = openTestRoom(host);
/** A version in which Ada is a co-host. */
const appointed = signChange(first, host, { kind: 'appoint', node: ada.node });
const byAda = signChange(appointed, ada, { kind: 'speed', speed: 0.5 });

/** Returns whether a tab of this room would accept the version on first receiving it. */
async function isAccepted(signed: SignedDocument): Promise<boolean> {
  try {
    const version = decodeDocumentVersion(signed, testRoomCode);
    return await new Promise((done) => verifyDocumentSignatures(version, verifyFakeSignature, done));
  } catch (error) {
    if (error instanceof InvalidDocumentVersionError) return false;
    throw error;
  }
}

/** Signs an arbitrary document, bypassing the checks that correct code performs. */
function forge(base: RoomDocumentVersion, signer: Signer, document: Partial<RoomDocument>): SignedDocument {
  const forged = { ...base.document, version: base.document.version + 1, ...document };
  const body = encodeValue({ coHostList: sha256(base.signed.coHostList), document: forged });
  const parts = { ...base.signed, body, key: signer.publicKey };
  return {
    ...parts,
    signature: createFakeSignature(
      signer.publicKey,
      encodePolicy(extractPolicy(parts, base.coHostList, forged)),
    ),
  };
}

describe('version verification', () => {
  test('accepts versions signed by the host or an appointed co-host', async () => {
    for (const version of [first, appointed, byAda]) expect(await isAccepted(version.signed)).toBe(true);
    expect(byAda.signer).toBe(ada.node);
    expect(byAda.document).toMatchObject({ host: host.node, speed: 0.5, version: 3 });
  });

  test('rejects a version with any bit flipped', async () => {
    const fields = ['coHostList', 'coHostListSignature', 'body', 'key', 'signature'] as const;
    await fc.assert(
      fc.asyncProperty(fc.constantFrom(...fields), fc.nat(), fc.nat(7), async (field, at, bit) => {
        const bytes = byAda.signed[field].slice();
        const index = at % bytes.length;
        bytes[index] = (bytes[index] ?? 0) ^ (1 << bit);
        expect(await isAccepted({ ...byAda.signed, [field]: bytes })).toBe(false);
      }),
      { numRuns: 300 },
    );
  });

  test('rejects a new version that is assembled from parts of valid versions', async () => {
    const others = [
      first,
      appointed,
      byAda,
      signChange(byAda, host, { kind: 'dismiss', node: ada.node, admitted: [] }),
    ];
    const part = fc.constantFrom(...others);
    await fc.assert(
      fc.asyncProperty(part, part, part, part, part, async (a, b, c, d, e) => {
        const mixed = {
          coHostList: a.signed.coHostList,
          coHostListSignature: b.signed.coHostListSignature,
          body: c.signed.body,
          key: d.signed.key,
          signature: e.signed.signature,
        };
        const isOriginal = others.some(({ signed }) => isDeepStrictEqual({ ...signed }, mixed));
        expect(await isAccepted(mixed)).toBe(isOriginal);
      }),
      { numRuns: 500, examples: [[byAda, byAda, byAda, byAda, byAda]] },
    );
  });

  test('rejects a version whose signer is neither the host nor a listed co-host', async () => {
    expect(await isAccepted(forge(appointed, eve, {}))).toBe(false);
    expect(await isAccepted(forge(appointed, ada, {}))).toBe(true);
    // Ada was appointed in a later co-host list, not in this one.
    expect(await isAccepted(forge(first, ada, {}))).toBe(false);
  });

  test('an outsider can sign a co-host list only for a document that names that outsider as host', async () => {
    const own = runSigningSynchronously((done) =>
      signFirstDocumentVersion(eve, { ...first.document, host: eve.node }, done),
    );
    expect(await isAccepted(own.signed)).toBe(true);
    expect(own.document.host).not.toBe(host.node);
    // The same co-host list is rejected if its document names the real host.
    expect(await new Promise((done) => signFirstDocumentVersion(eve, first.document, done))).toBeNull();
  });

  test('accepts a version that ends the room only if the host signed it', async () => {
    expect(await isAccepted(forge(appointed, ada, { ended: true }))).toBe(false);
    expect(await isAccepted(forge(appointed, host, { ended: true }))).toBe(true);
  });

  test('rejects a version from another room or one that removes the host', async () => {
    expect(() => decodeDocumentVersion(first.signed, 'amber-heron-11')).toThrow(/another room/);
    expect(await isAccepted(forge(appointed, ada, { removed: [host.node] }))).toBe(false);
  });
});

describe('compareDocumentVersions', () => {
  test('defines a total order, including concurrent versions', () => {
    const dismissed = signChange(byAda, host, { kind: 'dismiss', node: ada.node, admitted: [] });
    const versions = [
      first,
      appointed,
      byAda,
      dismissed,
      signChange(first, host, { kind: 'speed', speed: 0.25 }),
      signChange(first, host, { kind: 'speed', speed: 0.25 }, 5_000),
      signChange(appointed, host, { kind: 'speed', speed: 0.5 }),
      signChange(byAda, ada, { kind: 'speed', speed: 0.1 }),
      signChange(byAda, host, { kind: 'end' }),
    ];
    const one = fc.constantFrom(...versions);
    fc.assert(
      fc.property(one, one, one, (a, b, c) => {
        expect(Math.sign(compareDocumentVersions(a, b))).toBe(0 - Math.sign(compareDocumentVersions(b, a)));
        expect(compareDocumentVersions(a, b) === 0).toBe(a === b);
        if (compareDocumentVersions(a, b) > 0 && compareDocumentVersions(b, c) > 0)
          expect(compareDocumentVersions(a, c)).toBeGreaterThan(0);
      }),
    );
  });

  test('ranks a version above its predecessor', () => {
    expect(compareDocumentVersions(appointed, first)).toBeGreaterThan(0);
    expect(compareDocumentVersions(byAda, appointed)).toBeGreaterThan(0);
  });

  test("ranks the host's version above a co-host's concurrent one", () => {
    const byHost = signChange(appointed, host, { kind: 'speed', speed: 0.1 });
    expect(compareDocumentVersions(byHost, byAda)).toBeGreaterThan(0);
  });

  test('a co-host cannot override their own dismissal by signing a higher version number', () => {
    const high = decodeDocumentVersion(forge(byAda, ada, { version: maxCounter }), testRoomCode);
    const dismissed = signChange(byAda, host, { kind: 'dismiss', node: ada.node, admitted: [] });
    expect(compareDocumentVersions(dismissed, high)).toBeGreaterThan(0);
    const next = signChange(dismissed, host, { kind: 'speed', speed: 0.1 });
    expect(compareDocumentVersions(next, dismissed)).toBeGreaterThan(0);
  });

  test('lets the host continue after a co-host has exhausted the version numbers', () => {
    const last = decodeDocumentVersion(forge(byAda, ada, { version: maxCounter - 5 }), testRoomCode);
    const byHost = signChange(last, host, { kind: 'speed', speed: 0.1 });
    expect(compareDocumentVersions(byHost, last)).toBeGreaterThan(0);
    expect(byHost.document.version).toBe(1);
  });

  test('ranks the end of the room above every other version', () => {
    const ended = signChange(appointed, host, { kind: 'end' });
    let other = byAda;
    for (let i = 0; i < 5; i += 1) other = signChange(other, ada, { kind: 'speed', speed: 0.5 });
    other = signChange(other, host, { kind: 'appoint', node: eve.node });
    expect(compareDocumentVersions(ended, other)).toBeGreaterThan(0);
  });
});

test('rejects a co-host list that is not signed by the host', async () => {
  const next = { ...appointed.document, version: 3 };
  const bad = runSigningSynchronously((done) =>
    signNextDocumentVersion(ada, appointed, next, [ada.node, eve.node], done),
  );
  expect(await isAccepted(bad.signed)).toBe(false);
});

test('rejects a version in which a co-host removes another', async () => {
  const both = signChange(appointed, host, { kind: 'appoint', node: eve.node });
  expect(await isAccepted(forge(both, eve, { removed: [ada.node] }))).toBe(false);
});

describe('a co-host list that a co-host has extended', () => {
  const seating = { size: 4, seating: 'dealt', includesHost: true, groups: [] } as const;
  const extensible = signChange(signChange(first, host, { kind: 'setSeating', seating }), host, {
    kind: 'appoint',
    node: ada.node,
  });

  /** Returns a version that Eve signs after `signer` has appointed her under `key`. */
  function extend(base: RoomDocumentVersion, signer: Signer, key = signer.publicKey): SignedDocument {
    const list = { ...base.coHostList, coHosts: [ada.node, eve.node], appointments: [] };
    const signature = bytesToHex(createFakeSignature(signer.publicKey, encodeCoHostList(testRoomCode, list)));
    const coHostList = { ...list, appointments: [{ key: bytesToHex(key), signature }] };
    return forge(
      { ...base, coHostList, signed: { ...base.signed, coHostList: encodeValue(coHostList) } },
      eve,
      {},
    );
  }

  test('is accepted only in a room without a teacher', async () => {
    expect(await isAccepted(extend(extensible, ada))).toBe(true);
    expect(await isAccepted(extend(appointed, ada))).toBe(false);
  });

  test('needs the signature of an earlier co-host', async () => {
    expect(await isAccepted(extend(extensible, eve))).toBe(false);
    expect(await isAccepted(extend(extensible, eve, ada.publicKey))).toBe(false);
  });
});
