import type { SequenceNumberSet } from '../common/broadcast/sequence-set.js';
import type { NodeId, ProcessInit, RequestId, StepContext } from '../core/index.js';
import type { BestEffortMessage } from './messages.js';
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
  /** True if this node has requested an on-demand link to the peer in order to send it messages. */
  isLinkRequested: boolean;
  /** True if the requested link failed or ended, so the peer may have left permanently. */
  isUnreachable: boolean;
  /** Unacknowledged messages, oldest first. */
  readonly pending: PendingMessage[];
};

/** The messages received from one sender since its latest known restart. */
export type ReceivedFromSender = { incarnation: number; received: SequenceNumberSet; delivered: number };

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
  readonly origins: { [node: NodeId]: ReceivedFromSender };
  /** Number of messages dropped because a peer's queue of unacknowledged messages was full. */
  givenUp: number;
  isTimerSet: boolean;
};

export type BestEffortStepContext = StepContext<BestEffortState, BestEffortMessage>;

/**
 * Creates the initial state, in which the only known peers are the configured core nodes (`voters`). Other
 * peers are added when they connect or are discovered.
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
