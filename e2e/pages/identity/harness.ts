import { DiskError } from '@quorate/runtime';
import { removeStoredDisk } from '../../../client/src/node/disk/index.js';
import {
  type ClaimIdentityOptions,
  claimIdentity,
  createIdentity,
  type IdentityClaim,
} from '../../../client/src/node/identity/claim.js';
import { forgetIdentity, listStoredIdentities } from '../../../client/src/node/identity/store.js';
import { deriveNodeId, verifySignature } from '../../../client/src/node/keys/index.js';
import { RemoteDisk } from '../disk/remote-disk.js';

/*
 * Test page that claims a node identity and opens its disk in a worker, as the app does. With
 * `?room=ROOM&name=NAME` it does so on load.
 */
let claimed: IdentityClaim | null = null;
let disk: RemoteDisk | null = null;
let isSuperseded = false;

type Outcome = {
  readonly nodeId: string;
  readonly name: string;
  readonly origin: IdentityClaim['origin'];
  readonly generation: number;
  readonly disk: string;
};

async function claimAndOpenDisk(options: ClaimIdentityOptions): Promise<Outcome> {
  const claim = await claimIdentity({
    ...options,
    onSuperseded: () => {
      isSuperseded = true;
      // An IndexedDB disk stays open, so that a test can check its fencing.
      if (isSecureContext) disk?.close(() => undefined);
    },
  });
  claimed = claim;
  const { nodeId, name, generation } = claim.identity;
  disk = new RemoteDisk();
  const opened = await disk.start('any', nodeId, generation, claim.origin === 'returning');
  return {
    nodeId,
    name,
    origin: claim.origin,
    generation,
    disk: `${opened.kind} ${opened.created ? 'created' : 'found'}`,
  };
}

const query = new URLSearchParams(location.search);
const room = query.get('room');
const byLink = room === null ? null : claimAndOpenDisk({ room, name: query.get('name') ?? '' });

const harness = {
  /** Returns the node identity that this tab acquired for the room and name in its URL. */
  claimFromUrl: () => {
    if (byLink === null) throw new Error('The URL has no room parameter.');
    return byLink;
  },
  claim: (options: ClaimIdentityOptions) => claimAndOpenDisk(options),
  /**
   * Acquires a node identity as a room's creator does: it generates a key first, and then registers it under
   * the room code.
   */
  open: async (code: string, name: string) => {
    const fresh = await createIdentity();
    const outcome = await claimAndOpenDisk({ room: code, name, fresh });
    return { ...outcome, fresh: fresh.nodeId };
  },
  /**
   * Returns whether the tab's key matches its node ID and its signature verifies only for the signed message.
   */
  canSign: async (): Promise<boolean> => {
    if (claimed === null) return false;
    const { publicKey, nodeId, sign } = claimed.identity;
    const signature = await sign(Uint8Array.of(1, 2, 3));
    return (
      deriveNodeId(publicKey) === nodeId &&
      (await verifySignature(publicKey, Uint8Array.of(1, 2, 3), signature)) &&
      !(await verifySignature(publicKey, Uint8Array.of(1, 2, 4), signature))
    );
  },
  isSuperseded: () => isSuperseded,
  write: (): Promise<string> =>
    new Promise((resolve) => {
      disk?.open('a', () => {
        disk?.write('a', [{ kind: 'set', key: 'k', value: Uint8Array.of(1) }], (error) =>
          resolve(error instanceof DiskError ? error.code : String(error)),
        );
      });
    }),
  leave: (): Promise<void> =>
    new Promise((resolve) => {
      disk?.close(() => {
        claimed?.identity.release();
        resolve();
      });
    }),
  listStored: () => listStoredIdentities(),
  forget: forgetIdentity,
  removeDisk: removeStoredDisk,
  isSecure: () => isSecureContext,
};

export type IdentityHarness = typeof harness;

Object.assign(globalThis, { harness });
