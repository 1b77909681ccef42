import { removeDisk } from '../disk/index.js';
import type { StoredKeys } from '../keys/index.js';
import { heldNow, takeHold } from './hold.js';
import { identities, type KeptRecord } from './store.js';

/**
 * An identity that this browser can rejoin a room with. `held` is true if a tab is using it now, as far as
 * that is known without pinging.
 */
export type KeptIdentity = Omit<KeptRecord, keyof StoredKeys> & { readonly held: boolean };

/** Thrown when a live tab is using the identity. That tab must close or leave the room first. */
export class IdentityHeld extends Error {
  override readonly name = 'IdentityHeld';
}

/** Returns the identities stored in this browser, most recently used first. */
export async function keptIdentities(): Promise<readonly KeptIdentity[]> {
  const [records, isHeld] = await Promise.all([
    identities.use((database) => database.getAll('identities')),
    heldNow(),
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
  const hold = await takeHold({ room, name });
  if (hold === null) throw new IdentityHeld(`a tab of this browser is ${name} in ${room}: close it first`);
  try {
    const kept = await identities.use((database) => database.get('identities', [room, name]));
    // A disk that cannot be read or removed must not keep its name in use. No other node will open it.
    if (kept !== undefined)
      await removeDisk(kept.nodeId).catch((cause: unknown) =>
        console.warn('The disk was not removed:', cause),
      );
    await identities.use(async (database) => {
      const transaction = database.transaction(['identities', 'leases'], 'readwrite');
      await Promise.all([
        transaction.objectStore('identities').delete([room, name]),
        transaction.objectStore('leases').delete([room, name]),
        transaction.done,
      ]);
    });
  } finally {
    hold.release();
  }
}
