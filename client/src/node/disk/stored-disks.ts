import { hasIndexedDbDisk, removeIndexedDbDisk } from './database.js';
import { hasOpfsDisk, removeOpfsDisk } from './opfs-folder.js';

/**
 * Returns whether this browser has a disk of this node, and rejects if that cannot be determined. IndexedDB is checked first, so that a
 * node that fell back to it does not depend on OPFS.
 */
export async function hasDisk(nodeId: string): Promise<boolean> {
  return (await hasIndexedDbDisk(nodeId)) || (await hasOpfsDisk(nodeId));
}

/** Deletes a node's disk from both IndexedDB and OPFS. Throws a `held` `DiskError` if the disk is open. */
export async function removeDisk(nodeId: string): Promise<void> {
  await removeIndexedDbDisk(nodeId);
  await removeOpfsDisk(nodeId);
}
