import type { DiskOp, Index, NodeId } from '../core/index.js';

/** A disk operation with its value already encoded. Disks store bytes and know nothing about protocols. */
export type EncodedDiskOp =
  | { readonly kind: 'set'; readonly key: string; readonly value: Uint8Array }
  | { readonly kind: 'append'; readonly index: Index; readonly value: Uint8Array }
  | Extract<DiskOp, { kind: 'truncateFrom' | 'compactTo' }>
  | {
      readonly kind: 'snapshot';
      readonly index: Index;
      readonly meta: Uint8Array;
      readonly data: Uint8Array;
    };

/** The contents of a disk area at the time it was opened. `log` has contiguous, ascending indices. */
export type StoredContents = {
  readonly values: ReadonlyMap<string, Uint8Array>;
  readonly log: readonly { readonly index: Index; readonly value: Uint8Array }[];
  readonly snapshot: { readonly index: Index; readonly meta: Uint8Array; readonly data: Uint8Array } | null;
};

/**
 * One node's disk, divided into independent areas, one per instance and run (`RUN/server`). Every call
 * completes asynchronously, and calls complete in order. An area must be opened before it is written.
 *
 * `write` is one atomic batch that is durable on completion. After a crash, a batch is either fully present
 * or absent, and never present without the earlier batches. Operations in a batch take effect in order.
 * Writes that arrive during another write are committed as one group, across areas.
 *
 * - `append` must continue the log: its index is the last index + 1, or any index if the log is empty.
 * - `truncateFrom` removes the entries from `index` on.
 * - `compactTo` removes the entries up to and including `index`.
 * - `snapshot` replaces the previous snapshot and leaves the log unchanged.
 *
 * Errors are `DiskError`s. After a failed or rejected write, every later call fails with `broken`. The disk
 * may retain and return the buffers it is given, so callers must not modify them.
 */
export interface Disk {
  open(area: string, done: (error: Error | null, contents: StoredContents) => void): void;
  write(area: string, ops: readonly EncodedDiskOp[], done: (error: Error | null) => void): void;
  /** Deletes an area and its contents. */
  remove(area: string, done: (error: Error | null) => void): void;
  /** Lists the non-empty areas in sorted order. */
  list(done: (error: Error | null, areas: readonly string[]) => void): void;
  /** Completes pending operations, then releases files and handles. */
  close(done: () => void): void;
}

/**
 * The priority of a frame. `protocol` frames are sent first, and `bulk` frames are dropped first when buffers
 * are full.
 */
export type FramePriority = 'protocol' | 'bulk';

/**
 * Sends frames to other nodes. Delivery is unreliable. Frames to a connected peer stay in order, except when
 * the link switches to a better path. Never calls back synchronously.
 */
export interface Network {
  /** Returns false if the frame was dropped because there is no link or the queue is full. */
  send(to: NodeId, frame: Uint8Array, priority: FramePriority): boolean;
  /**
   * Requests a link on behalf of `owner` and keeps retrying until that owner calls `disconnect`. Calls `done`
   * once, when the link is up or an attempt has failed, unless the owner has disconnected or made a new
   * request in the meantime. Later link changes reach the runtime through `peerUp` and `peerDown`.
   */
  connect(peer: NodeId, owner: string, done: (up: boolean) => void): void;
  disconnect(peer: NodeId, owner: string): void;
}

/** The machine's real or simulated clock, from which the runtime derives cluster time. */
export interface Clock {
  /** Returns monotonic time in ms. On some systems it does not advance while the machine sleeps. */
  nowMs(): number;
  /**
   * Returns the machine's date in ms, which advances during sleep but may be adjusted. Used only to detect
   * sleep.
   */
  dateMs(): number;
  /** Calls `callback` once, after at least `afterMs`. Returns a cancel function. */
  schedule(afterMs: number, callback: () => void): () => void;
}

/**
 * Signs and verifies data asynchronously. Calls for the same peer complete in order. The simulator
 * substitutes an implementation that does no real cryptography.
 */
export interface Crypto {
  sign(bytes: Uint8Array, done: (signature: Uint8Array) => void): void;
  verify(signer: NodeId, bytes: Uint8Array, signature: Uint8Array, done: (valid: boolean) => void): void;
  /** Returns a node's public key, or undefined if it is unknown. Absent in implementations without keys. */
  publicKey?(node: NodeId): Uint8Array | undefined;
}
