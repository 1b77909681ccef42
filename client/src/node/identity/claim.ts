import type { NodeId } from '@quorate/shared/core';
import { ask } from '../../browser/index.js';
import { hasDisk, removeDisk } from '../disk/index.js';
import { generateKeys, generateSeed, nodeIdOf, type StoredKeys, signWith } from '../keys/index.js';
import { type Hold, takeHold } from './hold.js';
import { nextName } from './names.js';
import { canKeep, identities } from './store.js';

/** A node's id and key pair, not yet associated with any room. */
export type FreshIdentity = {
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
export type Identity = FreshIdentity & {
  readonly room: string;
  /** The requested name or, if a live tab of this browser holds it, the first free numbered variant. */
  readonly name: string;
  /** Increases each time a tab claims this node. It is the fencing token for the node's disk. */
  readonly generation: number;
  /** Releases the identity. The node's disk must be closed first. */
  release(): void;
};

export type Claim = {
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
  readonly fresh?: FreshIdentity;
  /**
   * Called while waiting for a previous holder that may be dead. Its lock must be released or, over plain
   * HTTP, its lease must expire.
   */
  readonly onWaiting?: (waiting: { readonly name: string; readonly remainingMs: number }) => void;
  /**
   * Called over plain HTTP if another tab took over the node while this tab was suspended. This tab must then
   * stop.
   */
  readonly onSucceeded?: () => void;
};

/** Maximum number of numbered names to try. No real classroom needs more. */
const namesMax = 200;

export class TooManyTabs extends Error {
  override readonly name = 'TooManyTabs';
}

/** Creates an identity that is not in any room yet. Pass it to `claimIdentity` to store it. */
export async function createIdentity(): Promise<FreshIdentity> {
  return withKeys(await newKeys());
}

/** Creates a temporary identity for a page that only observes. It is never stored. */
export async function createVisitor(): Promise<FreshIdentity> {
  return withKeys(await generateKeys());
}

async function newKeys(): Promise<StoredKeys> {
  const keys = await generateKeys();
  return keys.privateKey instanceof Uint8Array || (await canKeep(keys)) ? keys : generateSeed();
}

/**
 * Claims the identity that this browser stores for the room and name, or creates one if there is none or its
 * disk is gone. If a live tab holds the name, the next number is tried ("tiger 2"). Takes up to 6 s if a
 * holder does not respond because it is frozen or, over plain HTTP, was killed. Throws `TooManyTabsError` or
 * `BrowserError`.
 */
export async function claimIdentity(options: ClaimOptions): Promise<Claim> {
  let name = options.name;
  for (let tries = 0; tries < namesMax; tries += 1, name = nextName(name)) {
    const asked = name;
    const hold = await takeHold({
      room: options.room,
      name,
      onWaiting: (remainingMs) => options.onWaiting?.({ name: asked, remainingMs }),
      onSucceeded: options.onSucceeded,
    });
    if (hold === null) continue;
    try {
      return await become(name, hold, options);
    } catch (error) {
      hold.release();
      throw error;
    }
  }
  throw new TooManyTabs(`all names up to ${name} are taken by tabs of this browser`);
}

async function become(name: string, hold: Hold, options: ClaimOptions): Promise<Claim> {
  const { room, fresh } = options;
  const kept = await identities.use((database) => database.get('identities', [room, name]));
  if (kept !== undefined && fresh !== undefined && kept.nodeId !== fresh.nodeId)
    await removeDisk(kept.nodeId);
  const returns = kept !== undefined && fresh === undefined && (await mayHaveDisk(kept.nodeId));
  // Fail if the stored key is temporarily unusable, rather than replacing the node with a new one.
  if (returns) await ask(() => signWith(kept, new Uint8Array(1)));
  const { publicKey, privateKey } = returns ? kept : (fresh?.keys ?? (await newKeys()));
  const node = withKeys({ publicKey, privateKey });
  const record = { ...node.keys, room, name, nodeId: node.nodeId, lastUsedMs: Date.now() };
  await identities.use(async (database) => {
    const transaction = database.transaction('identities', 'readwrite', { durability: 'strict' });
    await Promise.all([transaction.store.put(record), transaction.done]);
  });
  return {
    identity: { ...node, room, name, generation: hold.generation, release: () => hold.release() },
    origin: returns ? 'returning' : kept === undefined || fresh !== undefined ? 'new' : 'disk-lost',
  };
}

/**
 * Returns false only if the disk is known to be gone. If the check fails, the identity is kept and the node's
 * worker reports the disk error.
 */
function mayHaveDisk(nodeId: NodeId): Promise<boolean> {
  return ask(() => hasDisk(nodeId)).catch((cause: unknown) => {
    console.warn('The node’s disk could not be checked:', cause);
    return true;
  });
}

function withKeys(keys: StoredKeys): FreshIdentity {
  const { publicKey } = keys;
  return { nodeId: nodeIdOf(publicKey), publicKey, sign: (bytes) => signWith(keys, bytes), keys };
}
