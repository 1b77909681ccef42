import type { NodeId } from '@quorate/shared/core';
import { retryOnce } from '../../browser/index.js';
import { hasDisk, removeDisk } from '../disk/index.js';
import { generateKeys, generateSeedKeys, nodeIdOf, type StoredKeys, signWith } from '../keys/index.js';
import { acquireIdentityLock, type IdentityLock } from './identity-lock.js';
import { nextName } from './names.js';
import { canStoreKeys, identities } from './store.js';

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
export type Identity = UnclaimedIdentity & {
  readonly room: string;
  /** The requested name or, if a live tab of this browser holds it, the first free numbered variant. */
  readonly name: string;
  /** Increases each time a tab claims this node. It is the fencing token for the node's disk. */
  readonly generation: number;
  /** Releases the identity. The node's disk must be closed first. */
  release(): void;
};

export type IdentityClaim = {
  readonly identity: Identity;
  /**
   * Whether the node existed before. `disk-lost` means that it did but its disk is gone, so a new node was
   * created in its place.
   */
  readonly origin: 'new' | 'returning' | 'disk-lost';
};

export type ClaimOptions = {
  readonly room: string;
  readonly name: string;
  /**
   * The identity to use, if the room was already opened under its id. It replaces any identity stored for
   * this room and name.
   */
  readonly fresh?: UnclaimedIdentity;
  /**
   * Called while waiting for a previous holder that may be dead. Its lock must be released or, over plain
   * HTTP, its lease must expire.
   */
  readonly onWaiting?: (waiting: { readonly name: string; readonly remainingMs: number }) => void;
  /**
   * Called over plain HTTP if another tab took over the node while this tab was suspended. This tab must then
   * stop.
   */
  readonly onSuperseded?: () => void;
};

/** Maximum number of numbered names to try. No real classroom needs more. */
const maxNameAttempts = 200;

export class TooManyTabsError extends Error {
  override readonly name = 'TooManyTabsError';
}

/** Creates an identity that is not in any room yet. Pass it to `claimIdentity` to store it. */
export async function createIdentity(): Promise<UnclaimedIdentity> {
  return withKeys(await newKeys());
}

/** Creates a temporary identity for a page that only observes. It is never stored. */
export async function createObserverIdentity(): Promise<UnclaimedIdentity> {
  return withKeys(await generateKeys());
}

async function newKeys(): Promise<StoredKeys> {
  const keys = await generateKeys();
  return keys.privateKey instanceof Uint8Array || (await canStoreKeys(keys)) ? keys : generateSeedKeys();
}

/**
 * Claims the identity that this browser stores for the room and name, or creates one if there is none or its
 * disk is gone. If a live tab holds the name, the next number is tried ("tiger 2"). Takes up to 6 s if a
 * holder does not respond because it is frozen or, over plain HTTP, was killed. Throws `TooManyTabsError` or
 * `BrowserError`.
 */
export async function claimIdentity(options: ClaimOptions): Promise<IdentityClaim> {
  let name = options.name;
  for (let tries = 0; tries < maxNameAttempts; tries += 1, name = nextName(name)) {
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
  options: ClaimOptions,
): Promise<IdentityClaim> {
  const { room, fresh } = options;
  const stored = await identities.use((database) => database.get('identities', [room, name]));
  if (stored !== undefined && fresh !== undefined && stored.nodeId !== fresh.nodeId)
    await removeDisk(stored.nodeId);
  const isReturning = stored !== undefined && fresh === undefined && (await mayHaveDisk(stored.nodeId));
  // Fail if the stored key is temporarily unusable, rather than replacing the node with a new one.
  if (isReturning) await retryOnce(() => signWith(stored, new Uint8Array(1)));
  const { publicKey, privateKey } = isReturning ? stored : (fresh?.keys ?? (await newKeys()));
  const node = withKeys({ publicKey, privateKey });
  const record = { ...node.keys, room, name, nodeId: node.nodeId, lastUsedMs: Date.now() };
  await identities.use(async (database) => {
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
  return retryOnce(() => hasDisk(nodeId)).catch((cause: unknown) => {
    console.warn('The node’s disk could not be checked:', cause);
    return true;
  });
}

function withKeys(keys: StoredKeys): UnclaimedIdentity {
  const { publicKey } = keys;
  return { nodeId: nodeIdOf(publicKey), publicKey, sign: (bytes) => signWith(keys, bytes), keys };
}
