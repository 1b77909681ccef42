import type { Effect, Epoch, NodeId, ProcessInit, RequestId, WriteId } from '../../../core/index.js';
import type { PbftMessage, Request } from '../messages.js';
import type { PbftOptions } from '../options.js';
import { createReplicaGroup, type ReplicaGroup } from '../replica-group.js';

/** A user's operation that awaits its result. */
export type PendingOperation = {
  /** The operation's id, which increases with each operation of this client. */
  readonly id: number;
  readonly request: RequestId;
  readonly mode: 'write' | 'read';
  readonly operation: Uint8Array;
  deadlineAt: number;
  /**
   * The operation's sequence number within the client's session. Before the operation is sent, it is 0, or -1
   * for a read that must go through consensus.
   */
  sequence: number;
};

/**
 * One replica's reply to an operation. `tentativeIn` is the view in which the replica executed it tentatively
 * (prepared but not committed), or null if the result is final.
 */
export type ReplicaReply = { readonly result: Uint8Array; readonly tentativeIn: Epoch | null };

/**
 * A request that has been sent, with the replies received for each of its operations. It is retransmitted
 * unchanged until all operations have a result.
 */
export type InFlightRequest = {
  readonly number: number;
  /**
   * The signed request. It is null for a read-only request, which bypasses consensus and needs no signature.
   */
  readonly request: Request | null;
  readonly read: Uint8Array | null;
  /**
   * The operations, by position in the request. An element becomes null once it has a result or has timed
   * out.
   */
  readonly operations: (PendingOperation | null)[];
  /** For each operation, the latest reply from each replica. */
  readonly votes: { [replica: NodeId]: ReplicaReply }[];
  resendAt: number;
  attempts: number;
  /** Number of attempts after which the request may be reissued under a new request number. */
  reissueAfterAttempts: number;
};

/** The state of a PBFT client, as plain serializable data. */
export type ClientState = {
  readonly self: NodeId;
  /** A random number that changes on each restart of the client. */
  readonly seed: number;
  readonly options: PbftOptions;
  readonly group: ReplicaGroup;
  /**
   * Persisted counter that increases on every restart, so that requests and sessions from before a restart
   * are never mistaken for current ones.
   */
  incarnation: number;
  nextNumber: number;
  nextRead: number;
  nextId: number;
  session: number;
  nextSequence: number;
  /**
   * The highest view that each replica has reported in a reply. The client uses these views to find the
   * primary.
   */
  readonly views: { [replica: NodeId]: Epoch };
  /** The peers that this node is currently connected to. */
  readonly connectedPeers: NodeId[];
  /** Operations that have not been sent yet, in order of increasing id. */
  readonly waiting: PendingOperation[];
  readonly inFlight: InFlightRequest[];
  /** The time at which the retry timer fires, or null if it is not set. */
  wakeAt: number | null;
};

export type PbftClientStepContext = {
  readonly state: ClientState;
  readonly now: number;
  readonly effects: Effect<PbftMessage>[];
};

export const incarnationWriteId: WriteId = 1;

export function createClient({ self, voters, options, seed }: ProcessInit<PbftOptions>): ClientState {
  return {
    self,
    seed,
    options,
    group: createReplicaGroup(voters),
    incarnation: 0,
    nextNumber: 1,
    nextRead: 1,
    nextId: 1,
    session: 0,
    nextSequence: 1,
    views: {},
    connectedPeers: [],
    waiting: [],
    inFlight: [],
    wakeAt: null,
  };
}
