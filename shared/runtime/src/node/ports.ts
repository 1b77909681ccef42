import type { DiskOp, Index, InstanceName, NodeId } from '@quorate/protocols/core';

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

/**
 * The contents of a disk area (the storage of one process) at the time it was opened. `log` has contiguous,
 * ascending indices.
 */
export type DiskAreaContents = {
  readonly values: ReadonlyMap<string, Uint8Array>;
  readonly log: readonly { readonly index: Index; readonly value: Uint8Array }[];
  readonly snapshot: { readonly index: Index; readonly meta: Uint8Array; readonly data: Uint8Array } | null;
};

/**
 * One node's disk. It is divided into independent areas, one for each process of each run. An area must be
 * opened before it is written. Calls complete asynchronously and in order.
 *
 * Each `write` is an atomic batch of operations, which is durable on completion. A batch never survives a
 * crash without the earlier batches. Its operations take effect in order:
 *
 * - `append` must continue the log: its index is the last index + 1, or any index if the log is empty.
 * - `truncateFrom` removes the entries from `index` on.
 * - `compactTo` removes the entries up to and including `index`.
 * - `snapshot` replaces the previous snapshot and leaves the log unchanged.
 *
 * Errors are `DiskError`s. After a failed or rejected write, every later call fails with `broken`. Callers
 * must not modify buffers that they have passed to the disk or received from it.
 */
export interface Disk {
  open(area: string, done: (error: Error | null, contents: DiskAreaContents) => void): void;
  write(area: string, ops: readonly EncodedDiskOp[], done: (error: Error | null) => void): void;
  /** Deletes an area and its contents. */
  remove(area: string, done: (error: Error | null) => void): void;
  /** Lists the non-empty areas in sorted order. */
  list(done: (error: Error | null, areas: readonly string[]) => void): void;
  /** Completes pending operations, then releases files and handles. */
  close(done: () => void): void;
}

/**
 * The reason why a disk operation failed:
 *
 * - `refused`: the write was invalid, for example because it left a gap in the log
 * - `broken`: an earlier write failed, so no more are accepted
 * - `io`: the platform could not read or write, for example because storage is full
 * - `corrupt`: the stored data is damaged by more than an incomplete last write
 * - `held`: the files are already open elsewhere
 * - `lost`: a disk that existed has disappeared
 * - `superseded`: a newer copy of this node has opened the disk, so this copy must stop
 * - `closed`: the disk was closed
 */
export type DiskErrorCode =
  | 'refused'
  | 'broken'
  | 'io'
  | 'corrupt'
  | 'held'
  | 'lost'
  | 'superseded'
  | 'closed';

export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly code: DiskErrorCode;

  constructor(code: DiskErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
  }
}

/**
 * A disk's counters since it was opened. `flushes` is the number of times it waited for the platform to make
 * data durable.
 */
export type DiskStats = { readonly writes: number; readonly flushes: number; readonly bytes: number };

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
   * Requests a link to `peer`, and keeps retrying until `disconnect` is called with the same `owner` name.
   * Calls `done` once, when the link is up or an attempt has failed. `done` is not called if the owner has
   * withdrawn or repeated the request by then.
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
  /** `instance` names the signing process, by default the server. A client's signature may need other credentials. */
  sign(bytes: Uint8Array, done: (signature: Uint8Array) => void, instance?: InstanceName): void;
  /** Every node must reach the same verdict, or a statement that one accepts could block the others. */
  verify(
    signer: NodeId,
    bytes: Uint8Array,
    signature: Uint8Array,
    done: (valid: boolean) => void,
    instance?: InstanceName,
  ): void;
  /** Returns the signer's key and the bare signature for a verified signature. Absent in implementations without keys. */
  unpack?(
    signer: NodeId,
    signature: Uint8Array,
  ): { publicKey: Uint8Array | undefined; signature: Uint8Array };
}
