import type { Disk, DiskStats } from '@quorate/shared/runtime';

/** A browser-backed disk that this worker has opened for exclusive use. */
export type OpenedDisk = {
  readonly disk: Disk & { stats(): DiskStats };
  readonly kind: 'opfs' | 'indexeddb';
  /** True if the disk did not exist before, because this is the node's first start or its disk was lost. */
  readonly created: boolean;
};

/**
 * A fencing token: the generation of the identity's lease. Once a higher generation has opened a disk, writes
 * from lower ones are rejected.
 */
export type DiskFence = { readonly generation: number };

export type OpenDiskOptions = {
  /** The fencing token. Only IndexedDB checks it, since an OPFS file cannot be opened twice. */
  readonly fence?: DiskFence | null;
  /** If true, fail with `lost` instead of creating a new disk. */
  readonly mustExist?: boolean;
  /** How long to wait for another worker to release the OPFS files. Default: 2 s. */
  readonly heldTimeoutMs?: number;
};
