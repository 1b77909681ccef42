import { createSequenceSet, type SequenceNumberSet } from '../common/broadcast/sequence-set.js';
import type { Index, NodeId, ProcessInit, RequestId, WriteId } from '../core/index.js';
import type { BroadcastRecord } from './messages.js';
import type { ReliableBroadcastOptions } from './options.js';

/**
 * One entry of the log on disk:
 * - `message` stores a broadcast. In non-uniform mode it also records its delivery.
 * - `delivered` records a delivery in uniform mode.
 * - `missed` marks a range of messages as permanently lost.
 */
export type LogEntry =
  | { readonly kind: 'message'; readonly message: BroadcastRecord }
  | { readonly kind: 'delivered'; readonly origin: NodeId; readonly sequence: number }
  | { readonly kind: 'missed'; readonly origin: NodeId; readonly first: number; readonly last: number };

/**
 * Summarises the log entries for one sender's broadcasts, identified by sequence number. A sender's sequence
 * numbers continue across its restarts.
 */
export type OriginLogSummary = {
  /** The sequence numbers that this node has written to disk or declared lost. */
  readonly have: SequenceNumberSet;
  readonly delivered: SequenceNumberSet;
  /**
   * The number of messages that this node has declared permanently lost, because no reachable node has them.
   */
  missed: number;
};

export type OriginState = OriginLogSummary & {
  /** The summary of only those log entries that compaction has already removed. */
  readonly dropped: OriginLogSummary;
  /** The stored messages, including those still being written to disk. */
  readonly messages: { [sequence: number]: BroadcastRecord };
  /** The sequence numbers whose `message` or `missed` log entry is currently being written to disk. */
  writing: number[];
  marking: number[];
  /**
   * With FIFO order, the messages that arrived out of order. They are kept only in memory and are not
   * acknowledged.
   */
  readonly early: { [sequence: number]: BroadcastRecord };
};

/** What this node knows about one peer, such as the messages that the peer has acknowledged. */
export type PeerState = {
  isUp: boolean;
  /** True once the peer has sent a digest since the link came up. */
  isSynced: boolean;
  /** The highest `erasedAfter` in the peer's digests. */
  erasedAfter: number;
  readonly has: { [origin: NodeId]: SequenceNumberSet };
  /** The messages that this node lacks and that the peer last reported it cannot supply. */
  readonly dropped: { [origin: NodeId]: SequenceNumberSet };
  /** The log index up to which entries have been considered for sending to this peer. */
  cursor: Index;
  /**
   * True if some log entries were not sent because they were too far ahead for the peer to accept. They are
   * reconsidered after its next acknowledgement.
   */
  hasSkipped: boolean;
  /**
   * The log index up to which this node sends the peer every message that it lacks, whichever node originally
   * broadcast it.
   */
  serveUpTo: Index;
  /** The log entries that were sent but not acknowledged, each with the time it was last sent. */
  unacknowledged: { readonly index: Index; sentAtMs: number }[];
  /** The number of consecutive retransmissions without an answer. */
  tries: number;
  /** The earliest time at which this peer may be asked again for messages that another node dropped. */
  nextRequestAtMs: number;
  /** The broadcast senders whose messages this node still has to acknowledge to this peer. */
  readonly pendingAcks: { [origin: NodeId]: true };
};

export type ReliableBroadcastState = {
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  readonly options: ReliableBroadcastOptions;
  incarnation: number;
  /** The last incarnation before this node lost its disk, or 0 if it never has. */
  erasedAfter: number;
  lastSequence: number;
  /** The log, including entries still being written. The first entry has index `offset` + 1. */
  readonly entries: LogEntry[];
  offset: Index;
  durableIndex: Index;
  /** The total size of the stored payloads. */
  bytes: number;
  lastWrite: WriteId;
  /** The writes in progress, each with the index of its last entry. */
  readonly writes: { readonly write: WriteId; readonly lastIndex: Index }[];
  /** The user requests whose broadcasts are being written to disk, in log order. */
  readonly requests: { readonly request: RequestId; readonly index: Index }[];
  readonly origins: { [node: NodeId]: OriginState };
  /**
   * The state of departed broadcast senders that were removed from the main table to make space, oldest
   * first.
   */
  readonly retiredOrigins: { [node: NodeId]: OriginState };
  readonly peers: { [node: NodeId]: PeerState };
  /** The nodes that the failure detector suspects of having crashed. */
  readonly suspected: { [node: NodeId]: true };
  /** The last log index that was on disk when the most recent anti-entropy round started. */
  roundIndex: Index;
  settledIndex: Index;
  isTimerSet: boolean;
  /** The time at which a link last went up or down, or the set of suspected nodes last changed. */
  changedAtMs: number;
};

/** Creates the initial state, in which only the voters are known. Other nodes are added when they connect. */
export function createState({
  self,
  voters,
  options,
}: ProcessInit<ReliableBroadcastOptions>): ReliableBroadcastState {
  const peers: { [node: NodeId]: PeerState } = {};
  for (const node of voters) if (node !== self) peers[node] = createPeerState();
  return {
    self,
    voters,
    options,
    incarnation: 0,
    erasedAfter: 0,
    lastSequence: 0,
    entries: [],
    offset: 0,
    durableIndex: 0,
    bytes: 0,
    lastWrite: 0,
    writes: [],
    requests: [],
    origins: {},
    retiredOrigins: {},
    peers,
    suspected: {},
    roundIndex: 0,
    settledIndex: 0,
    isTimerSet: false,
    changedAtMs: 0,
  };
}

export function createPeerState(): PeerState {
  return {
    isUp: false,
    isSynced: false,
    erasedAfter: 0,
    has: {},
    dropped: {},
    cursor: 0,
    hasSkipped: false,
    serveUpTo: 0,
    unacknowledged: [],
    tries: 0,
    nextRequestAtMs: 0,
    pendingAcks: {},
  };
}

export function createOriginState(): OriginState {
  return {
    ...createLogSummary(),
    dropped: createLogSummary(),
    messages: {},
    writing: [],
    marking: [],
    early: {},
  };
}

function createLogSummary(): OriginLogSummary {
  return { have: createSequenceSet(), delivered: createSequenceSet(), missed: 0 };
}

/** Returns a record's own property, or undefined. It is safe for untrusted keys such as `constructor`. */
export function getOwnProperty<Value>(
  record: { readonly [name: string]: Value },
  name: string,
): Value | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}

/** Returns whether a node may have crashed: it is disconnected, or the failure detector suspects it. */
export function isSuspected({ self, peers, suspected }: ReliableBroadcastState, node: NodeId): boolean {
  if (node === self) return false;
  return getOwnProperty(peers, node)?.isUp !== true || Object.hasOwn(suspected, node);
}
