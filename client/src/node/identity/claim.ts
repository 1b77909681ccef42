import type { NodeId } from '@quorate/shared/core';
import { ask } from '../../browser/index.js';
import { hasDisk, removeDisk } from '../disk/index.js';
import { generateKeys, generateSeed, nodeIdOf, type StoredKeys, signWith } from '../keys/index.js';
import { type Hold, takeHold } from './hold.js';
import { nextName } from './names.js';
import { canKeep, identities } from './store.js';

/** A key pair that no room knows yet. */
export type FreshIdentity = {
  readonly nodeId: NodeId;
  /** Ed25519, 32 bytes. */
  readonly publicKey: Uint8Array<ArrayBuffer>;
  sign(bytes: Uint8Array): Promise<Uint8Array>;
  readonly keys: StoredKeys;
};

/** This tab's identity, held by it alone until `release` or its end. `keys` are for its worker, which signs for the lab. */
export type Identity = FreshIdentity & {
  readonly room: string;
  /** The name asked for, or the first one with a number that no live tab of this browser holds. */
  readonly name: string;
  /** Rises with each tab that becomes this node: the fence of its disk. */
  readonly generation: number;
  /** Lets go of the identity; the disk must have been closed before. */
  release(): void;
};

export type Claim = {
  readonly identity: Identity;
  /** Whether this node was here before; `disk-lost`: it was, but without its disk it can't come back, so this is a new one. */
  readonly origin: 'new' | 'returning' | 'disk-lost';
};

export type ClaimOptions = {
  readonly room: string;
  readonly name: string;
  /** The node to be, when the room was opened under its id: one kept under this room and name is replaced. */
  readonly fresh?: FreshIdentity;
  /** A former holder may be alive or dead: its lock has to come free, or on plain http its lease to run out. */
  readonly onWaiting?: (waiting: { readonly name: string; readonly remainingMs: number }) => void;
  /** On plain http: this tab had slept, another has become the node, and this one must stop. */
  readonly onSucceeded?: () => void;
};

/** A tab with so many numbered names before it is no classroom's. */
const namesMax = 200;

export class TooManyTabs extends Error {
  override readonly name = 'TooManyTabs';
}

/** Makes a node that is in no room yet. `claimIdentity` keeps it. */
export async function createIdentity(): Promise<FreshIdentity> {
  return withKeys(await newKeys());
}

/** The keys of a page that only watches: nothing is kept of it. */
export async function createVisitor(): Promise<FreshIdentity> {
  return withKeys(await generateKeys());
}

async function newKeys(): Promise<StoredKeys> {
  const keys = await generateKeys();
  return keys.privateKey instanceof Uint8Array || (await canKeep(keys)) ? keys : generateSeed();
}

/**
 * Becomes the node that this browser keeps for the room and name; a new one where there is none, or when its disk is
 * gone. While a live tab is that node, the next number is tried ("tiger 2"). Takes up to 6 s where a holder says nothing: it
 * is frozen, or on plain http it was killed. Throws `TooManyTabs` and `BrowserError`.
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
  // A key that can't be used now is no reason to become another node.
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

/** Only a disk that is known to be gone ends an identity. If the check fails, the node returns and its worker reports the disk's error. */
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
