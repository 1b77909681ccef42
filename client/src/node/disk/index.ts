export { openIndexedDbDisk } from './indexeddb.js';
export { openDisk } from './open.js';
export type { DiskFence, OpenDiskOptions, OpenedDisk } from './opened-disk.js';
export { openOpfsDisk } from './opfs.js';
export { hasStoredDisk, removeStoredDisk } from './stored-disks.js';
