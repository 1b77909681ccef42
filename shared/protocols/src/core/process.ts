import type { DiskContents, DiskOp } from './disk.js';
import type { Epoch, Index, InstanceName, NodeId, RequestId, WriteId } from './ids.js';
import type { LeadershipStatus, Observation } from './observation.js';
import type { Reason } from './rules.js';

/** The slowest supported speed of a cluster, as a fraction of real time. */
export const minClusterSpeed = 1 / 1000;

/** The store's result for one applied log entry. */
export type ApplyResult = {
  readonly index: Index;
  readonly result: Uint8Array;
};

/**
 * A committed log position at which a server was not a voter. The server may have missed its removal, so the operator
 * supplies this. An infinite `index` means that the server may still be removed.
 */
export type Removal = { readonly epoch: Epoch; readonly index: Index };

/**
 * An administrator's request to change the voters or the leader. `reconfigure` replaces the current voters
 * with `voters`. Requests are idempotent: repeating one that is complete or in progress gives the same reply. The
 * exception is one that names an `epoch`, which every later leader refuses.
 */
export type AdminAction =
  | { readonly kind: 'reconfigure'; readonly voters: readonly NodeId[]; readonly epoch?: Epoch }
  | { readonly kind: 'transferLeadership'; readonly to: NodeId };

/**
 * An input to a protocol's state machine. `now` is the node's own clock in ms, which may be wrong but never
 * decreases until the node restarts. Any message has already been validated and authenticated.
 */
export type ProcessEvent<Message> =
  | { readonly type: 'start'; readonly now: number; readonly disk: DiskContents }
  /**
   * A message has arrived. If it came with a snapshot, `snapshot` describes that snapshot. The runtime
   * discards the snapshot unless the process installs it in this step.
   */
  | {
      readonly type: 'deliver';
      readonly now: number;
      readonly from: NodeId;
      readonly message: Message;
      readonly snapshot?: { readonly digest?: string };
    }
  /** A timer has expired. See `Removal` for `removal`, which only a server that has been removed receives. */
  | { readonly type: 'timeout'; readonly now: number; readonly timer: string; readonly removal?: Removal }
  /**
   * A request from the local user. `propose` writes to the store or broadcasts a payload, and `read` queries
   * the store.
   */
  | {
      readonly type: 'propose';
      readonly now: number;
      readonly request: RequestId;
      readonly operation: Uint8Array;
      /** True if another request follows immediately, so that the two can be sent in one message. */
      readonly hasMore?: boolean;
      /** True if the command may share a log entry with other waiting commands. */
      readonly mayBatch?: boolean;
    }
  | {
      readonly type: 'read';
      readonly now: number;
      readonly request: RequestId;
      readonly operation: Uint8Array;
    }
  /**
   * A request from an administrator. The Process responds with an empty `reply` when it is done, or with
   * `refuse`.
   */
  | {
      readonly type: 'control';
      readonly now: number;
      readonly request: RequestId;
      readonly action: AdminAction;
    }
  | { readonly type: 'persisted'; readonly now: number; readonly write: WriteId }
  /**
   * The store has applied the entries of a `commit` effect, in order. `digest` is the store's digest after
   * the last entry.
   */
  | {
      readonly type: 'executed';
      readonly now: number;
      readonly outcomes: readonly ApplyResult[];
      readonly digest: string;
    }
  /** The result of a `query` effect, read when the store had applied entries up to `index`. */
  | {
      readonly type: 'queried';
      readonly now: number;
      readonly query: number;
      readonly index: Index;
      readonly result: Uint8Array;
    }
  /** The underlying failure detector now suspects a node, or trusts it again. */
  | { readonly type: 'suspect' | 'trust'; readonly now: number; readonly node: NodeId }
  /**
   * The link to `peer` has come up, gone down or failed to open. `connectFailed` reports one failed attempt
   * to open a link that the process requested. Attempts continue until the request is withdrawn.
   */
  | { readonly type: 'peerUp' | 'peerDown' | 'connectFailed'; readonly now: number; readonly peer: NodeId }
  /**
   * A snapshot is now durable. `digest` is the hash of its bytes, and is set if the protocol has
   * `provesSnapshots`.
   */
  | {
      readonly type: 'snapshotTaken';
      readonly now: number;
      readonly index: Index;
      readonly digest?: string;
    }
  /**
   * A snapshot transfer has ended. `ok` is true if the receiver has all of it, and false if the transfer was
   * abandoned.
   */
  | { readonly type: 'snapshotSent'; readonly now: number; readonly to: NodeId; readonly ok: boolean }
  | { readonly type: 'snapshotInstalled'; readonly now: number; readonly index: Index }
  | { readonly type: 'snapshotRejected'; readonly now: number; readonly reason: string }
  /**
   * The cluster's speed has changed: the node's clock now runs at `speed` times real time, or is paused.
   * Other nodes may apply the change at a different time or never. Only a `server` process whose safety
   * depends on clocks (`FaultModel.clocks`) gets this event, first after `start`.
   */
  | {
      readonly type: 'speedChanged';
      readonly now: number;
      readonly speed: number;
      readonly isPaused: boolean;
    }
  /**
   * The node's clock has jumped, so a leader can no longer trust its lease. `byMs` is how long the machine
   * slept. It is 0 if the cause was that the cluster resumed or changed speed.
   */
  | { readonly type: 'clockJumped'; readonly now: number; readonly byMs: number };

/**
 * The reason why a local user's request failed. If its outcome is unknown, as after a timeout, the request
 * may still take effect.
 */
export type RequestError =
  | 'timeout'
  | 'busy'
  | 'session-expired'
  | 'stopped'
  | 'too-large'
  | 'bad-command'
  /** The protocol does not support reconfiguration or leadership transfer, or a quorum size fixes the voters. */
  | 'unsupported'
  /** Another reconfiguration or leadership transfer is in progress. */
  | 'change-in-progress'
  /** The epoch that a reconfiguration names has ended. Its leader may have begun the change. */
  | 'conflict'
  /** The set of voters is invalid, or the requested leader is not a voter. */
  | 'bad-voters'
  /** A new node did not catch up with the log in time. The voters are unchanged. */
  | 'not-caught-up'
  /** The target of a leadership transfer did not take over in time. */
  | 'not-transferred';

/**
 * An action that a Process asks the runtime to perform. The effects of one step are performed in order. A
 * `send` with `after` is held until that write is durable, and is dropped if the node crashes first.
 */
export type Effect<Message> =
  | {
      readonly type: 'send';
      readonly to: NodeId;
      readonly message: Message;
      /**
       * The name of the destination process on the receiving node. Defaults to the sending process's name.
       */
      readonly instance?: InstanceName;
      readonly after?: WriteId;
    }
  | { readonly type: 'persist'; readonly write: WriteId; readonly ops: readonly DiskOp[] }
  | {
      readonly type: 'setTimer';
      readonly timer: string;
      readonly afterMs: number;
      /** Replaces `afterMs` while the cluster is slow enough to watch. Safety must not depend on which applies. */
      readonly slowMotionMs?: number;
    }
  | { readonly type: 'cancelTimer'; readonly timer: string }
  /**
   * Applies log entries to the store, in order. An entry with a null `command`, such as a no-op, leaves the
   * store unchanged.
   */
  | {
      readonly type: 'commit';
      readonly entries: readonly {
        readonly index: Index;
        readonly epoch: Epoch;
        readonly command: Uint8Array | null;
      }[];
    }
  /**
   * Reads the store's committed state once it has applied the entry at `atIndex`. The result arrives in a
   * `queried` event.
   */
  | {
      readonly type: 'query';
      readonly query: number;
      readonly operation: Uint8Array;
      readonly atIndex: Index;
    }
  | { readonly type: 'reply'; readonly request: RequestId; readonly result: Uint8Array }
  | { readonly type: 'refuse'; readonly request: RequestId; readonly error: RequestError }
  /** Crashes the node, because the user's program that it runs has failed. */
  | { readonly type: 'crash'; readonly reason: string }
  /** Emits an output: a delivered broadcast for the application, or a failure detector's change of suspicion. */
  | { readonly type: 'indicate'; readonly output: unknown }
  /**
   * Requests or releases a link to `peer`. Unless the link is already up, a `peerUp` or `connectFailed` event
   * reports the outcome. The request lasts until `disconnect` or until the process stops.
   */
  | { readonly type: 'connect' | 'disconnect'; readonly peer: NodeId }
  /**
   * Takes a snapshot of the store and writes it to disk. The same atomic write stores the protocol's metadata
   * (`meta`) and applies `ops`, the disk operations that compact the log.
   */
  | {
      readonly type: 'takeSnapshot';
      readonly index: Index;
      readonly meta: unknown;
      readonly ops: readonly DiskOp[];
    }
  /**
   * Sends the latest snapshot in chunks. The receiving Process gets `message` once all chunks have arrived.
   */
  | { readonly type: 'sendSnapshot'; readonly to: NodeId; readonly message: Message }
  /**
   * Replaces the store's state with the snapshot that has just arrived in a `deliver` event. The snapshot is
   * written to disk atomically with the protocol's metadata (`meta`) and the disk operations `ops`.
   */
  | {
      readonly type: 'installSnapshot';
      readonly index: Index;
      readonly meta: unknown;
      readonly ops: readonly DiskOp[];
    }
  /** Reports a client that has more pending requests than a correct client can have. */
  | { readonly type: 'quotaExceeded'; readonly client: NodeId }
  /** Says why the step has done something. The trace attaches the reason to the step's message and events. */
  | { readonly type: 'explain'; readonly reason: Reason }
  /**
   * Adds an explanatory note to the trace. `code` is a kebab-case key that the views translate into a
   * sentence.
   */
  | {
      readonly type: 'note';
      readonly code: string;
      readonly data: { readonly [key: string]: string | number | boolean | null };
    };

/**
 * The parameters with which a process is created. `voters` lists the initial voting nodes. A server that is
 * not among them waits until it is added. `seed` seeds the process's random generator.
 */
export type ProcessInit<Options> = {
  readonly self: NodeId;
  readonly run: string;
  readonly voters: readonly NodeId[];
  readonly options: Options;
  readonly seed: number;
};

/**
 * A deterministic state machine that performs no I/O. `step` updates `state` in place and returns effects.
 * The same state and event always give identical effects. `state` must be plain data (numbers, strings,
 * booleans, null, `Uint8Array`, arrays and objects), so that it can be serialised and replayed.
 */
export interface Process<State, Message, Options> {
  create(init: ProcessInit<Options>): State;
  step(state: State, event: ProcessEvent<Message>): Effect<Message>[];
  /** Returns a summary of the state for display. */
  observe(state: State): Observation;
  /**
   * Returns only the node's role, epoch and leader. It is a cheap alternative to `observe`, for callers that
   * check after every step.
   */
  leadershipStatus?(state: State): LeadershipStatus;
  /**
   * Returns the values to keep, besides the restart counter, when a user erases `disk`. They may only serve to keep the
   * node's ids unique. `state` has not started yet.
   */
  retainAfterDiskLoss?(state: State, disk: DiskContents): DiskContents['values'];
}
