import type { NodeId } from '@quorate/shared/core';
import { retryOnce } from '../../browser/index.js';
import { hasStoredDisk, removeStoredDisk } from '../disk/index.js';
import {
  deriveNodeId,
  generateKeys,
  generateKeysWithRawSeed,
  type StoredKeys,
  signWithKeys,
} from '../keys/index.js';
import { acquireIdentityLock } from './identity-lock.js';
import type { IdentityLock } from './lock-types.js';
import { getNextNumberedName } from './names.js';
import { canStoreKeys, identityDatabase } from './store.js';

/** A node's id and key pair, not yet associated with any room. */
export type UnclaimedIdentity = {
  readonly nodeId: NodeId;
  /** The Ed25519 public key, 32 bytes. */
  readonly publicKey: Uint8Array<ArrayBuffer>;
  sign(bytes: Uint8Array): Promise<Uint8Array>;
  readonly keys: StoredKeys;
};

/**
 * An identity that this tab holds exclusively until it calls `release` or closes. `keys` are passed to the
 * node worker, which signs protocol messages.
 */
export type ClaimedIdentity = UnclaimedIdentity & {
  readonly room: string;
  /**
   * The node's display name. If another tab of this browser is using the requested name, a number is
   * appended, as in "tiger 2".
   */
  readonly name: string;
  /**
   * A counter that increases each time a tab takes over this identity. It is the fencing token for the node's
   * disk.
   */
  readonly generation: number;
  /** Releases the identity. The node's disk must be closed first. */
  release(): void;
};

export type IdentityClaim = {
  readonly identity: ClaimedIdentity;
  /**
   * Whether the node existed before. `disk-lost` means that it did but its disk is gone, so a new node was
   * created in its place.
   */
  readonly origin: 'new' | 'returning' | 'disk-lost';
};

export type ClaimIdentityOptions = {
  readonly room: string;
  readonly name: string;
  /**
   * A new identity to use instead of the stored one. The host passes it, because its identity had to exist
   * before the room could be created.
   */
  readonly fresh?: UnclaimedIdentity;
  /**
   * Called while this tab waits for an unresponsive tab to give up the identity. `remainingMs` is the time
   * left to wait.
   */
  readonly onWaiting?: (waiting: { readonly name: string; readonly remainingMs: number }) => void;
  /**
   * Called if another tab took over the node while this tab was suspended, in which case this tab must stop.
   * This happens only without Web Locks, for example over plain HTTP.
   */
  readonly onSuperseded?: () => void;
};

/** Maximum number of alternative names ("tiger 2", "tiger 3", …) to try when a name is already in use. */
const maxNameAttempts = 200;

class TooManyTabsError extends Error {
  override readonly name = 'TooManyTabsError';
}

/** Creates an identity that is not in any room yet. Pass it to `claimIdentity` to store it. */
export async function createIdentity(): Promise<UnclaimedIdentity> {
  return withKeys(await newKeys());
}

/** Creates a temporary identity for a page that only observes. The same `seed` gives the same identity. */
export async function createObserverIdentity(seed?: Uint8Array<ArrayBuffer>): Promise<UnclaimedIdentity> {
  return withKeys(seed ? generateKeysWithRawSeed(seed) : await generateKeys());
}

async function newKeys(): Promise<StoredKeys> {
  const keys = await generateKeys();
  return keys.privateKey instanceof Uint8Array || (await canStoreKeys(keys))
    ? keys
    : generateKeysWithRawSeed();
}

/**
 * Gives this tab exclusive use of the node identity stored for a room and display name. Creates a new
 * identity if none is stored or its disk is gone.
 *
 * If another tab is using the name, a number is appended ("tiger 2"). If that tab does not respond, the call
 * takes up to 6 s. Throws `TooManyTabsError` or `BrowserError`.
 */
export async function claimIdentity(options: ClaimIdentityOptions): Promise<IdentityClaim> {
  let name = options.name;
  for (let tries = 0; tries < maxNameAttempts; tries += 1, name = getNextNumberedName(name)) {
    const asked = name;
    const lock = await acquireIdentityLock({
      room: options.room,
      name,
      onWaiting: (remainingMs) => options.onWaiting?.({ name: asked, remainingMs }),
      onSuperseded: options.onSuperseded,
    });
    if (lock === null) continue;
    try {
      return await loadOrCreateIdentity(name, lock, options);
    } catch (error) {
      lock.release();
      throw error;
    }
  }
  throw new TooManyTabsError(`all names up to ${name} are taken by tabs of this browser`);
}

async function loadOrCreateIdentity(
  name: string,
  lock: IdentityLock,
  options: ClaimIdentityOptions,
): Promise<IdentityClaim> {
  const { room, fresh } = options;
  const stored = await identityDatabase.use((database) => database.get('identities', [room, name]));
  if (stored !== undefined && fresh !== undefined && stored.nodeId !== fresh.nodeId)
    await removeStoredDisk(stored.nodeId);
  const isReturning = stored !== undefined && fresh === undefined && (await mayHaveDisk(stored.nodeId));
  // Fail if the stored key is temporarily unusable, rather than replacing the node with a new one.
  if (isReturning) await retryOnce(() => signWithKeys(stored, new Uint8Array(1)));
  const { publicKey, privateKey } = isReturning ? stored : (fresh?.keys ?? (await newKeys()));
  const node = withKeys({ publicKey, privateKey });
  const record = { ...node.keys, room, name, nodeId: node.nodeId, lastUsedMs: Date.now() };
  await identityDatabase.use(async (database) => {
    const transaction = database.transaction('identities', 'readwrite', { durability: 'strict' });
    await Promise.all([transaction.store.put(record), transaction.done]);
  });
  return {
    identity: { ...node, room, name, generation: lock.generation, release: () => lock.release() },
    origin: isReturning ? 'returning' : stored === undefined || fresh !== undefined ? 'new' : 'disk-lost',
  };
}

/**
 * Returns false only if the disk is known to be gone. If the check fails, the identity is kept and the node's
 * worker reports the disk error.
 */
function mayHaveDisk(nodeId: NodeId): Promise<boolean> {
  return retryOnce(() => hasStoredDisk(nodeId)).catch((cause: unknown) => {
    console.warn('The node’s disk could not be checked:', cause);
    return true;
  });
}

function withKeys(keys: StoredKeys): UnclaimedIdentity {
  const { publicKey } = keys;
  return { nodeId: deriveNodeId(publicKey), publicKey, sign: (bytes) => signWithKeys(keys, bytes), keys };
}
