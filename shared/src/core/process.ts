import type { DiskImage, DiskOp } from './disk.js';
import type { Index, InstanceName, NodeId, Reign, RequestId, WriteId } from './ids.js';
import type { Observation, Standing } from './observation.js';

/** The slowest supported speed of a cluster, as a fraction of real time. */
export const speedMin = 1 / 1000;

/** One applied entry's answer from the store. */
export type Outcome = {
  readonly index: Index;
  readonly result: Uint8Array;
  /** Clients whose watches have fired, and whom no answer tells so. */
  readonly untold?: readonly NodeId[];
};

/**
 * What a client tells its user unasked: the watch that entry `watch` has set was fired by entry `index`; or the session has expired, and with
 * it all its watches and ephemeral entries.
 */
export type Notice =
  | { readonly kind: 'fired'; readonly watch: Index; readonly index: Index }
  | { readonly kind: 'session-expired' };

/**
 * What an administrator asks of a protocol that can do it. `reconfigure` makes these nodes the voters, whoever votes now;
 * asking for what is so already, or is under way, is answered like the first time it was asked.
 */
export type ControlAction =
  | { readonly kind: 'reconfigure'; readonly voters: readonly NodeId[] }
  | { readonly kind: 'transferLeadership'; readonly to: NodeId };

/**
 * What happens to a Process. `now` is the node's own clock in ms: it may be skewed, drift and jump, and never goes back
 * within one life. Messages have been decoded, validated and authenticated by the host.
 */
export type ProcessEvent<Message> =
  | { readonly type: 'start'; readonly now: number; readonly disk: DiskImage }
  /**
   * `snapshot` is set when the message announced a snapshot that the host has received whole, with the digest of its bytes for
   * a protocol that `provesSnapshots`. It is there for this step alone: the step installs it, or it is gone.
   */
  | {
      readonly type: 'deliver';
      readonly now: number;
      readonly from: NodeId;
      readonly message: Message;
      readonly snapshot?: { readonly digest?: string };
    }
  | { readonly type: 'timeout'; readonly now: number; readonly timer: string }
  /** A local user's request to change (`propose`) or to look at (`read`) the store, or to broadcast (`propose`). */
  | {
      readonly type: 'propose';
      readonly now: number;
      readonly request: RequestId;
      readonly operation: Uint8Array;
    }
  | {
      readonly type: 'read';
      readonly now: number;
      readonly request: RequestId;
      readonly operation: Uint8Array;
    }
  /** The same for an administrator's request; answered by `reply` with no bytes once it is done, or by `refuse`. */
  | {
      readonly type: 'control';
      readonly now: number;
      readonly request: RequestId;
      readonly action: ControlAction;
    }
  | { readonly type: 'persisted'; readonly now: number; readonly write: WriteId }
  /**
   * The store has applied these entries of a `commit`, in order; `digest` is the store's after the last.
   */
  | {
      readonly type: 'executed';
      readonly now: number;
      readonly outcomes: readonly Outcome[];
      readonly digest: string;
      readonly isTentative?: true;
    }
  /** The answer to a `query`, read once the store had applied `index`. */
  | {
      readonly type: 'queried';
      readonly now: number;
      readonly query: number;
      readonly index: Index;
      readonly result: Uint8Array;
    }
  /** From an instance below, a failure detector: it has come to suspect a node, or to trust it again. */
  | { readonly type: 'suspect' | 'trust'; readonly now: number; readonly node: NodeId }
  /** An output of an instance below: a delivered broadcast. */
  | {
      readonly type: 'indicated';
      readonly now: number;
      readonly from: InstanceName;
      readonly output: unknown;
    }
  /** `connectFailed`: a try to get the link that this instance asked for has failed; others follow while it wants it. */
  | { readonly type: 'peerUp' | 'peerDown' | 'connectFailed'; readonly now: number; readonly peer: NodeId }
  /** `digest` is that of the snapshot's bytes, for a protocol that `provesSnapshots`. */
  | {
      readonly type: 'snapshotTaken';
      readonly now: number;
      readonly index: Index;
      readonly digest?: string;
    }
  /** The receiving host has all of it (`ok`), or the transfer was given up. */
  | { readonly type: 'snapshotSent'; readonly now: number; readonly to: NodeId; readonly ok: boolean }
  | { readonly type: 'snapshotInstalled'; readonly now: number; readonly index: Index }
  | { readonly type: 'snapshotRejected'; readonly now: number; readonly reason: string }
  /**
   * The node's clock now runs at `speed` times real time, or is paused. Sent after `start` and on every change, but only to the server of
   * a protocol whose safety depends on clocks (`Bears.clocks`). Other nodes may apply the same change earlier, later or never.
   */
  | {
      readonly type: 'speedChanged';
      readonly now: number;
      readonly speed: number;
      readonly isPaused: boolean;
    }
  /** The node slept for `byMs`, or (0) it resumed or changed speed. Intervals measured across this event are unreliable, so a leader ends its lease. */
  | { readonly type: 'clockJumped'; readonly now: number; readonly byMs: number };

/** Why a local user's request was not answered with a result. `unknown` outcomes may still take effect. */
export type RequestError =
  | 'timeout'
  | 'busy'
  | 'session-expired'
  | 'stopped'
  | 'too-large'
  | 'bad-command'
  /** This protocol changes neither voters nor leader on request. */
  | 'unsupported'
  /** Another change of voters, or another transfer, has to end first. */
  | 'another-under-way'
  /** No set of voters, or a leader who would have no vote. */
  | 'bad-voters'
  /** A newcomer did not get the log in time; the voters are as they were. */
  | 'not-caught-up'
  /** The node that was to lead did not take over in time. */
  | 'not-transferred';

/**
 * What a Process asks of its host. Effects of one step are carried out in order. `send.after` names the `persist` whose
 * durability the message promises: the host holds the message until then, and drops it if the node crashes first.
 */
export type Effect<Message> =
  | {
      readonly type: 'send';
      readonly to: NodeId;
      readonly message: Message;
      /** The instance addressed at the other node; the sender's own name without it. */
      readonly instance?: InstanceName;
      readonly after?: WriteId;
    }
  | { readonly type: 'persist'; readonly write: WriteId; readonly ops: readonly DiskOp[] }
  | { readonly type: 'setTimer'; readonly timer: string; readonly afterMs: number }
  | { readonly type: 'cancelTimer'; readonly timer: string }
  /**
   * Apply these to the store, in order; `command` null is an entry that changes nothing (a no-op, a configuration). What
   * `isTentative` is carried out for the time being, behind all that is committed: the same follows for good, or a `rollback` does.
   */
  | {
      readonly type: 'commit';
      readonly entries: readonly {
        readonly index: Index;
        readonly reign: Reign;
        readonly command: Uint8Array | null;
      }[];
      readonly isTentative?: true;
    }
  /** Undo what was executed tentatively and not committed. */
  | { readonly type: 'rollback' }
  /** Read the store once it has applied `atIndex`; answered by `queried`. Of what is tentative it shows nothing. */
  | {
      readonly type: 'query';
      readonly query: number;
      readonly operation: Uint8Array;
      readonly atIndex: Index;
    }
  | { readonly type: 'reply'; readonly request: RequestId; readonly result: Uint8Array }
  | { readonly type: 'refuse'; readonly request: RequestId; readonly error: RequestError }
  | { readonly type: 'notify'; readonly notice: Notice }
  /** An output for whoever stands on top: a delivered broadcast, a suspicion. The instances above say what it is to them. */
  | { readonly type: 'indicate'; readonly output: unknown }
  /** Wants a link, until it says otherwise or ends: `peerUp` or `connectFailed` follows, or nothing when it is up already. */
  | { readonly type: 'connect' | 'disconnect'; readonly peer: NodeId }
  /** Snapshot the store at the applied index, write it with `meta` and `ops` (compaction) in one atomic batch. */
  | {
      readonly type: 'takeSnapshot';
      readonly index: Index;
      readonly meta: unknown;
      readonly ops: readonly DiskOp[];
    }
  /** Send the newest snapshot in chunks; `message` announces it and is delivered at the other end once all is there. */
  | { readonly type: 'sendSnapshot'; readonly to: NodeId; readonly message: Message }
  /** Make the snapshot that came with this step's `deliver` the store's state; write it with `meta` and `ops` in one atomic batch. */
  | {
      readonly type: 'installSnapshot';
      readonly index: Index;
      readonly meta: unknown;
      readonly ops: readonly DiskOp[];
    }
  /** An explanation for the trace. `code` is kebab-case; the views hold its sentence in each language. */
  | {
      readonly type: 'note';
      readonly code: string;
      readonly data: { readonly [key: string]: string | number | boolean | null };
    };

/**
 * What a Process is told once, when its instance is made. `voters` are those that the run begins with: a server that is not
 * among them waits until it is made one. `seed` starts its random generator.
 */
export type ProcessInit<Options> = {
  readonly self: NodeId;
  readonly run: string;
  readonly voters: readonly NodeId[];
  readonly options: Options;
  readonly seed: number;
};

/**
 * A sans-IO state machine. `step` changes `state` in place and answers with effects; equal states and events give equal
 * effects, to the byte. `state` is plain data (numbers, strings, booleans, null, Uint8Array, arrays and objects of them),
 * so that state plus later events is a recording that can be run again.
 */
export interface Process<State, Message, Options> {
  create(init: ProcessInit<Options>): State;
  step(state: State, event: ProcessEvent<Message>): Effect<Message>[];
  /** What the screen shows of this state. */
  observe(state: State): Observation;
  /** What `observe` says of who leads, for those who ask after every step: only where `observe` takes long. */
  standing?(state: State): Standing;
}
