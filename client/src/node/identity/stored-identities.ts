import { removeStoredDisk } from '../disk/index.js';
import type { StoredKeys } from '../keys/index.js';
import { type IdentityRecord, identityDatabase } from './store.js';

/** A stored node identity with which this browser can rejoin a room. */
export type StoredIdentity = Omit<IdentityRecord, keyof StoredKeys>;

/** Returns the identities stored in this browser, most recently used first. */
export async function listStoredIdentities(): Promise<readonly StoredIdentity[]> {
  const records = await identityDatabase.use((database) => database.getAll('identities'));
  return records
    .map(({ room, name, alias, nodeId, lastUsedMs }) => ({ room, name, alias, nodeId, lastUsedMs }))
    .sort((a, b) => b.lastUsedMs - a.lastUsedMs);
}

/** Records the name that a stored identity has in its room, so that joining under that name continues the node. */
export function saveAlias(room: string, name: string, alias: string): Promise<void> {
  return identityDatabase.use(async (database) => {
    const { store, done } = database.transaction('identities', 'readwrite');
    const write = async (): Promise<void> => {
      const stored = await store.get([room, name]);
      if (stored !== undefined && (stored.alias ?? name) !== alias) await store.put({ ...stored, alias });
    };
    await Promise.all([write(), done]);
  });
}

/** Returns the name under which the identity with this name or alias is stored, or `given` if there is none. */
export async function resolveAlias(room: string, given: string): Promise<string> {
  const stored = (await listStoredIdentities()).filter((each) => each.room === room);
  if (stored.some(({ name }) => name === given)) return given;
  return stored.find(({ alias }) => alias === given)?.name ?? given;
}

/** Deletes an identity and its disk, if it is stored. No other tab may be using it. */
export async function forgetIdentity(room: string, name: string): Promise<void> {
  const stored = await identityDatabase.use((database) => database.get('identities', [room, name]));
  // A disk that cannot be read or removed must not keep its name in use. No other node will open it.
  if (stored !== undefined)
    await removeStoredDisk(stored.nodeId).catch((cause: unknown) =>
      console.warn('The disk was not removed:', cause),
    );
  await identityDatabase.use(async (database) => {
    const transaction = database.transaction(['identities', 'leases'], 'readwrite');
    await Promise.all([
      transaction.objectStore('identities').delete([room, name]),
      transaction.objectStore('leases').delete([room, name]),
      transaction.done,
    ]);
  });
}
