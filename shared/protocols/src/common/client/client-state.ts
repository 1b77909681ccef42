import type {
  AdminAction,
  CounterJumpGuard,
  Effect,
  Index,
  NodeId,
  RequestId,
  WriteId,
} from '../../core/index.js';
import type { ClientMessage, ClusterConfigurationId } from './messages.js';
import type { ClientOptions } from './options.js';

/**
 * A request that a client has not yet had answered. All come from the user, except the no-op
 * that follows an abandoned write under FIFO client order.
 */
export type PendingClientRequest = {
  /** The request's number, which increases across all incarnations of this client. */
  readonly id: number;
  readonly request: RequestId | null;
  readonly mode: 'write' | 'read' | 'control';
  readonly operation: Uint8Array;
  /** Whether this command may share a log entry with others. */
  mayBatch: boolean;
  /** If `operation` is a batch, the user's id for each of its commands. Otherwise null. */
  readonly batchedRequests: readonly RequestId[] | null;
  /** The administrative action to perform, such as a change of leader. It is null for reads and writes. */
  readonly action: AdminAction | null;
  /** The sequence number within the session, or 0 if none has been assigned. */
  sequence: number;
  deadlineAt: number;
  resendAt: number;
  attempts: number;
  /**
   * Number of attempts that timed out, which determines the retry backoff. Attempts that a server answered
   * with `retry` are not counted.
   */
  timeouts: number;
  /**
   * The number of the message in which this request was sent, or 0 if the request is not
   * in flight.
   */
  messageId: number;
  /** Under FIFO client order, the result that waits for earlier commands, and the log index that it reflects. */
  held: { readonly result: Uint8Array; readonly applied: Index } | null;
};

/** A read or write that the client has accepted from its user. */
export type SubmittedCommand = {
  readonly request: RequestId;
  readonly isRead: boolean;
  readonly operation: Uint8Array;
  readonly mayBatch: boolean;
  readonly deadlineAt: number;
};

/** The additional state of a client that guarantees FIFO client order. */
export type FifoOrderState = {
  /** The commands that wait for earlier ones before they become requests, oldest first. */
  readonly queued: SubmittedCommand[];
  /** The highest sequence number of a write that has failed but might still execute, or 0. */
  abandonedSequence: number;
  /** The log index that the last completed read reflected, and the client's `nextRequest` when it completed. */
  lastRead: { readonly applied: Index; readonly nextRequest: number };
};

/**
 * The state of a client of a leader-based protocol (Raft dissertation, section 6.3). It is plain serializable
 * data.
 */
export type ClientState = CounterJumpGuard & {
  readonly self: NodeId;
  /** A random number that changes on each restart of the client. */
  readonly seed: number;
  readonly options: ClientOptions;
  /** The id of the latest cluster membership configuration that this client knows. */
  configuration: ClusterConfigurationId;
  servers: readonly NodeId[];
  /**
   * The servers of earlier cluster configurations, most recent first. If no current server is reachable, the
   * client asks these for an up-to-date server list.
   */
  formerServers: readonly NodeId[];
  lastWrite: WriteId;
  /**
   * A counter on disk that increases on every restart. It keeps request ids and sessions from before a
   * restart distinct from new ones.
   */
  incarnation: number;
  nextRequest: number;
  session: number;
  nextSequence: number;
  /**
   * The server that the client assumes to be the leader. While it is null, the client tries the servers in
   * turn.
   */
  leader: NodeId | null;
  rotation: number;
  /** True if this node also runs a server. */
  hasLocalServer: boolean;
  /** The server to which the latest message was sent. The rotation does not show it once the links have changed. */
  lastAsked: NodeId | null;
  /** The nodes to which this node currently has a link. */
  readonly connectedPeers: NodeId[];
  /** All unanswered requests, in ascending id order. */
  readonly requests: PendingClientRequest[];
  /** The messages in flight, each with its number of unanswered requests. */
  readonly messagesInFlight: { readonly messageId: number; open: number }[];
  nextMessageId: number;
  /** The time at which the retry timer is due, or null if it is not set. */
  wakeAt: number | null;
  /** Null if concurrent requests may execute in any order. */
  readonly fifo: FifoOrderState | null;
};

export type ClientStepContext = {
  readonly state: ClientState;
  readonly now: number;
  readonly effects: Effect<ClientMessage>[];
};
