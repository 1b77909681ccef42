import type {
  ControlAction,
  Effect,
  Index,
  JumpGuard,
  NodeId,
  RequestId,
  WriteId,
} from '../../core/index.js';
import type { ConfigurationId } from './configuration-id.js';
import type { ClientMessage } from './messages.js';
import type { LeaderClientOptions } from './options.js';
import type { SessionResources } from './session-resources.js';

/**
 * An unanswered request of a client. It comes from the local user, or from the client itself to open a
 * session, renew it or poll for events.
 */
export type PendingRequest = {
  /** The request's number, which increases across all incarnations of this client. */
  readonly id: number;
  readonly request: RequestId | null;
  mode: 'write' | 'read' | 'localRead' | 'openSession' | 'control';
  readonly operation: Uint8Array;
  /** The administrator's action for a `control` request, otherwise null. */
  readonly action: ControlAction | null;
  /** The sequence number within the session, or 0 if none has been assigned. */
  sequence: number;
  deadlineAt: number;
  resendAt: number;
  attempts: number;
  /**
   * Number of attempts that timed out, which determines the retry backoff. A `retry` response during an
   * election does not count.
   */
  timeouts: number;
  /** The batch in which the request is in flight, or 0 if it is not in flight. */
  batch: number;
};

/** The state of a client of a leader-based protocol (Raft dissertation, section 6.3). It is plain data. */
export type ClientState = JumpGuard & {
  readonly self: NodeId;
  /** A random number that is specific to this incarnation. */
  readonly seed: number;
  readonly options: LeaderClientOptions;
  /** The id of the latest configuration that this client knows. `servers` lists its voters. */
  configuration: ConfigurationId;
  servers: readonly NodeId[];
  /**
   * Servers of earlier configurations, most recent first. They are asked for the current servers when none of
   * those is reachable.
   */
  formerServers: readonly NodeId[];
  lastWrite: WriteId;
  /**
   * The persisted incarnation number. It keeps request ids and sessions from before a restart distinct from
   * new ones.
   */
  incarnation: number;
  nextRequest: number;
  session: number | null;
  /** True while a session is being opened. Writes wait until it is open. */
  opening: boolean;
  nextSequence: number;
  ownership: SessionResources;
  /** The presumed leader. If it is null, `rotation` selects the server to contact. */
  leader: NodeId | null;
  rotation: number;
  /** The highest applied index in any response so far. Later reads must reflect at least this index. */
  seen: Index;
  /** True if this node also runs a server. */
  hasLocalServer: boolean;
  /** The nodes to which this node currently has a link. */
  readonly connectedPeers: NodeId[];
  /** All unanswered requests, in ascending id order. */
  readonly requests: PendingRequest[];
  /** The batches in flight, each with its number of unanswered requests. */
  readonly batches: { readonly batch: number; open: number }[];
  nextBatch: number;
  /** The time at which the retry timer is due, or null if it is not set. */
  wakeAt: number | null;
};

export type ClientStep = {
  readonly state: ClientState;
  readonly now: number;
  readonly effects: Effect<ClientMessage>[];
};
