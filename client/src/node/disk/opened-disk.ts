import type { Disk, DiskStats } from '@quorate/runtime';

/** A browser-backed disk that this worker has opened for exclusive use. */
export type OpenedDisk = {
  readonly disk: Disk & { stats(): DiskStats };
  readonly kind: 'opfs' | 'indexeddb';
  /** True if the disk did not exist before, because this is the node's first start or its disk was lost. */
  readonly created: boolean;
};

/**
 * A fencing token for a node's disk. `generation` increases each time a tab takes over the node. Once the
 * disk has been opened with a higher generation, writes made with a lower one are rejected.
 */
export type DiskFence = { readonly generation: number };

export type OpenDiskOptions = {
  /** The fencing token. Only IndexedDB checks it, since an OPFS file cannot be opened twice. */
  readonly fence?: DiskFence | null;
  /** If true, opening a missing disk throws a `DiskError` with code `lost` instead of creating the disk. */
  readonly mustExist?: boolean;
  /** How long to wait for another worker to release the OPFS files. Default: 2 s. */
  readonly heldTimeoutMs?: number;
};
