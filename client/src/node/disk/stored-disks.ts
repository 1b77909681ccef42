import { hasIndexedDbDisk, removeIndexedDbDisk } from './database.js';
import { hasOpfsDisk, removeOpfsDisk } from './opfs-folder.js';

/**
 * Returns whether this browser has a disk of this node, and rejects if that cannot be determined. IndexedDB
 * is checked first, so that a node that fell back to it does not depend on OPFS.
 */
export async function hasStoredDisk(nodeId: string): Promise<boolean> {
  return (await hasIndexedDbDisk(nodeId)) || (await hasOpfsDisk(nodeId));
}

/**
 * Deletes a node's disk from both IndexedDB and OPFS. Throws a `DiskError` with code `held` if a worker has
 * the disk open.
 */
export async function removeStoredDisk(nodeId: string): Promise<void> {
  await removeIndexedDbDisk(nodeId);
  await removeOpfsDisk(nodeId);
}
