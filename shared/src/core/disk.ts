import type { Epoch, Index } from './ids.js';

/**
 * One disk operation that a process requests in a `persist` effect. Each process's disk holds a few named
 * values, one indexed log and at most one snapshot. The operations of one effect are atomic. `compactTo`
 * drops log entries up to and including `index`.
 */
export type DiskOp =
  | { readonly kind: 'set'; readonly key: string; readonly value: unknown }
  | { readonly kind: 'append'; readonly index: Index; readonly value: unknown }
  | { readonly kind: 'truncateFrom'; readonly index: Index }
  | { readonly kind: 'compactTo'; readonly index: Index };

/** A command that a disk write stores at a log index or slot, with the epoch of the entry. */
export type WrittenEntry = { readonly index: Index; readonly epoch: Epoch; readonly command: Uint8Array };

/**
 * A batch of commands that a node has accepted for one sequence number. `digest` is the first characters of
 * the batch's hash, as shown in the UI.
 */
export type AcceptedCommandBatch = {
  readonly sequence: number;
  readonly epoch: Epoch;
  readonly digest: string;
  readonly commands: readonly Uint8Array[];
};

/**
 * The contents of an instance's disk when it starts. `log` is contiguous and ascending. `snapshot` covers all
 * entries up to its index.
 */
export type DiskContents = {
  readonly values: { readonly [key: string]: unknown };
  readonly log: readonly { readonly index: Index; readonly value: unknown }[];
  /**
   * The stored snapshot, if any. `digest` is the hash of its bytes, and is set if the protocol has
   * `provesSnapshots`.
   */
  readonly snapshot: { readonly index: Index; readonly meta: unknown; readonly digest?: string } | null;
};

/** The disk contents of a node that starts for the first time. */
export const emptyDisk: DiskContents = { values: {}, log: [], snapshot: null };
