import { DiskError } from '@quorate/runtime';
import { hasIndexedDbDisk } from './database.js';
import { openIndexedDbDisk } from './indexeddb.js';
import type { OpenDiskOptions, OpenedDisk } from './opened-disk.js';
import { hasOpfsApi, isOpfsAvailable, openOpfsDisk } from './opfs.js';
import { hasOpfsDisk } from './opfs-folder.js';

/**
 * Opens a node's disk wherever it is stored, or creates it. A new disk goes in the origin private file system
 * (OPFS) on most laptops, and otherwise in IndexedDB. Waits if an exiting worker still has the disk open.
 *
 * Throws a `DiskError` with code `held`, `lost` (only with `mustExist`), `superseded`, `corrupt` or `io`.
 */
export async function openDisk(nodeId: string, options: OpenDiskOptions = {}): Promise<OpenedDisk> {
  // A node that once fell back to IndexedDB stays there, whether or not OPFS works now.
  if (!hasOpfsApi() || (await hasIndexedDbDisk(nodeId))) return openIndexedDbDisk(nodeId, options);
  if (options.mustExist) return openOpfsDisk(nodeId, options);
  if (suspendsHiddenTabs() || !(await isOpfsAvailable())) return openIndexedDbDisk(nodeId, options);
  try {
    return await openOpfsDisk(nodeId, options);
  } catch (error) {
    // If the browser refuses OPFS, a node that has no disk yet can use IndexedDB instead.
    const isRefused = error instanceof DiskError && error.code === 'io' && !(await hasOpfsDisk(nodeId));
    if (!isRefused) throw error;
    return openIndexedDbDisk(nodeId, options);
  }
}

/**
 * Returns true on phones and tablets, and in Safari, because an iPad reports a Mac. A suspended tab keeps its
 * OPFS files locked, so a second scan of the invitation could not continue the node.
 */
function suspendsHiddenTabs(): boolean {
  return /Android|Mobile|Version\/.*Safari/.test(navigator.userAgent);
}
