import { DiskError } from '@quorate/shared/host';
import { hasIndexedDbDisk } from './database.js';
import { openIndexedDbDisk } from './indexeddb.js';
import type { OpenDiskOptions, OpenedDisk } from './opened-disk.js';
import { hasOpfsApi, isOpfsAvailable, openOpfsDisk } from './opfs.js';
import { hasOpfsDisk } from './opfs-folder.js';

/**
 * Opens node `nodeId`'s disk, or makes it: in OPFS where this worker can, else in IndexedDB. An old disk is opened where
 * it is, never doubled. Waits for a previous worker that is exiting. Throws `DiskError`: `held`, `lost` (only with
 * `mustExist`), `succeeded`, `corrupt`, `io`.
 */
export async function openDisk(nodeId: string, options: OpenDiskOptions = {}): Promise<OpenedDisk> {
  // A node that once fell back to IndexedDB stays there, whether or not OPFS works now.
  if (!hasOpfsApi() || (await hasIndexedDbDisk(nodeId))) return openIndexedDbDisk(nodeId, options);
  if (options.mustExist) return openOpfsDisk(nodeId, options);
  if (!(await isOpfsAvailable())) return openIndexedDbDisk(nodeId, options);
  try {
    return await openOpfsDisk(nodeId, options);
  } catch (error) {
    // A new node may have its disk where the browser lets it.
    const isRefused = error instanceof DiskError && error.code === 'io' && !(await hasOpfsDisk(nodeId));
    if (!isRefused) throw error;
    return openIndexedDbDisk(nodeId, options);
  }
}
