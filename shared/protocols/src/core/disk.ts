import type { Epoch, Index, NodeId } from './ids.js';

/**
 * One disk operation that a process requests in a `persist` effect. It sets a named value, or appends to,
 * truncates or compacts the log. `compactTo` is inclusive. The operations of one effect are atomic.
 */
export type DiskOp =
  | { readonly kind: 'set'; readonly key: string; readonly value: unknown }
  | { readonly kind: 'append'; readonly index: Index; readonly value: unknown }
  | { readonly kind: 'truncateFrom'; readonly index: Index }
  | { readonly kind: 'compactTo'; readonly index: Index };

/** A log entry that is being written to disk: its index, its epoch (term or ballot) and its content. */
export type WrittenEntry = {
  readonly index: Index;
  readonly epoch: Epoch;
  /** The encoded command or, if the entry has none, its kind. */
  readonly command: Uint8Array | 'no-op' | 'configuration';
  /** For a configuration entry: its voters, and the nodes that are about to be voters or learners. */
  readonly members?: readonly [current: readonly NodeId[], next: readonly NodeId[]];
};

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
 * What a process finds on its disk when it starts. The `log` entries have consecutive, ascending indexes.
 * `snapshot` covers all entries up to its index.
 */
export type DiskContents = {
  readonly values: { readonly [key: string]: unknown };
  readonly log: readonly { readonly index: Index; readonly value: unknown }[];
  /**
   * The stored snapshot, if any. `digest` is the hash of its bytes, and is set if the protocol has
   * `provesSnapshots`.
   */
  readonly snapshot: { readonly index: Index; readonly meta: unknown; readonly digest?: string } | null;
  /** True if a user has erased the disk in this run. An empty disk then does not mean that the cluster is new. */
  readonly wasLost?: true;
};

/** The disk contents of a node that starts for the first time. */
export const emptyDisk: DiskContents = { values: {}, log: [], snapshot: null };
