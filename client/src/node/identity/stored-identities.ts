import { removeStoredDisk } from '../disk/index.js';
import type { StoredKeys } from '../keys/index.js';
import { acquireIdentityLock, queryHeldIdentities } from './identity-lock.js';
import { type IdentityRecord, identityDatabase } from './store.js';

/**
 * A stored node identity with which this browser can rejoin a room. `held` is true if a tab is known to be
 * using it now.
 */
export type StoredIdentity = Omit<IdentityRecord, keyof StoredKeys> & { readonly held: boolean };

/** Thrown when a live tab is using the identity. That tab must close or leave the room first. */
export class IdentityInUseError extends Error {
  override readonly name = 'IdentityInUseError';
}

/** Returns the identities stored in this browser, most recently used first. */
export async function listStoredIdentities(): Promise<readonly StoredIdentity[]> {
  const [records, isHeld] = await Promise.all([
    identityDatabase.use((database) => database.getAll('identities')),
    queryHeldIdentities(),
  ]);
  return records
    .map(({ room, name, nodeId, lastUsedMs }) => ({
      room,
      name,
      nodeId,
      lastUsedMs,
      held: isHeld(room, name),
    }))
    .sort((a, b) => b.lastUsedMs - a.lastUsedMs);
}

/**
 * Deletes an identity and its disk; does nothing if it is not stored. Throws `IdentityInUseError` if a tab is
 * using it.
 */
export async function forgetIdentity(room: string, name: string): Promise<void> {
  const lock = await acquireIdentityLock({ room, name });
  if (lock === null)
    throw new IdentityInUseError(`a tab of this browser is ${name} in ${room}: close it first`);
  try {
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
  } finally {
    lock.release();
  }
}
