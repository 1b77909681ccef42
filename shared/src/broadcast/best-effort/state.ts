import type { NodeId, ProcessInit, RequestId } from '../../core/index.js';
import type { SequenceNumberSet } from '../common/sequence-set.js';
import type { BestEffortOptions } from './options.js';

/**
 * A message that a peer has not acknowledged. `sentAtMs` is the time it was last sent, or null if it has not
 * been sent.
 */
export type PendingMessage = {
  readonly sequence: number;
  readonly payload: Uint8Array;
  sentAtMs: number | null;
};

/** The link state and send queue for one peer. */
export type PeerState = {
  isUp: boolean;
  /** True if the peer is a non-voter to which this node has requested a link in order to send messages. */
  isLinkRequested: boolean;
  /** True if the requested link failed or ended, so the peer may have left permanently. */
  isUnreachable: boolean;
  /** Unacknowledged messages, oldest first. */
  readonly pending: PendingMessage[];
};

/** The messages received from one origin in its latest known incarnation. */
export type OriginReceiveState = { incarnation: number; received: SequenceNumberSet; delivered: number };

export type BestEffortState = {
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  readonly options: BestEffortOptions;
  /** This node's incarnation number, or 0 before the disk has been read. */
  incarnation: number;
  /**
   * True once this node's incarnation number is on disk. Broadcasts must wait until then, or a restart could
   * reuse the number.
   */
  isIncarnationDurable: boolean;
  /** The sequence number of the last broadcast in this incarnation. */
  lastSequence: number;
  /** Broadcasts requested before the incarnation number was durable, oldest first. */
  readonly waiting: { readonly request: RequestId; readonly payload: Uint8Array }[];
  readonly peers: { [node: NodeId]: PeerState };
  readonly origins: { [node: NodeId]: OriginReceiveState };
  /** Number of messages dropped because a peer's queue of unacknowledged messages was full. */
  givenUp: number;
  isTimerSet: boolean;
};

/**
 * Creates the initial state, in which only the voters are known. Other nodes are added when they connect or a
 * voter lists them.
 */
export function createState({ self, voters, options }: ProcessInit<BestEffortOptions>): BestEffortState {
  const peers: { [node: NodeId]: PeerState } = {};
  for (const node of voters) if (node !== self) peers[node] = createPeer();
  return {
    self,
    voters,
    options,
    incarnation: 0,
    isIncarnationDurable: false,
    lastSequence: 0,
    waiting: [],
    peers,
    origins: {},
    givenUp: 0,
    isTimerSet: false,
  };
}

export function createPeer(pending: PendingMessage[] = []): PeerState {
  return { isUp: false, isLinkRequested: false, isUnreachable: false, pending };
}
