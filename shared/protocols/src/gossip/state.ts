import {
  type NodeId,
  type ProcessInit,
  type RandomState,
  type RequestId,
  seedRandom,
} from '../core/index.js';
import type {
  BroadcastMessage,
  DigestKeyRange,
  IHaveAnnouncement,
  MessageId,
  NeighborPriority,
} from './messages.js';
import type { GossipOptions } from './options.js';

/**
 * Tracks which broadcasts have been received from one sender during one of its incarnations (periods between
 * restarts).
 */
export type StreamReceiveState = {
  readonly origin: NodeId;
  readonly originIncarnation: number;
  /**
   * The received sequence numbers, as disjoint ascending `[first, last]` ranges. There are at most
   * `maxRangesPerStream`.
   */
  readonly ranges: [number, number][];
  /** With the `fifo` option, the next sequence number to deliver. */
  nextDelivery: number;
  /**
   * With the `fifo` option, the number of out-of-order messages that are buffered until the next expected one
   * arrives.
   */
  held: number;
  waitsSince: number | null;
};

/** Records which messages have been received, and stores recent ones for peers that request them. */
export type MessageStore = {
  readonly streams: { [getStreamKey: string]: StreamReceiveState };
  /**
   * The tracked incarnations of each known origin, ascending. Only the newest `maxIncarnationsPerOrigin` are
   * kept.
   */
  readonly incarnations: { [origin: NodeId]: number[] };
  originCount: number;
  readonly stored: { [messageKey: string]: StoredMessage };
  /** The keys of the stored messages, oldest first, which is the order of eviction. */
  order: string[];
  storedBytes: number;
  /** How much of the store each origin uses. Origins without a stored message are absent. */
  readonly usage: { [origin: NodeId]: { messages: number; bytes: number } };
  /** The origin that had the largest share of the store when it last added a message. */
  largestOrigin: NodeId;
  /** With the `fifo` option, the messages held back until earlier ones arrive. */
  readonly held: { [messageKey: string]: OutOfOrderMessage };
  heldCount: number;
  gapsTimerSet: boolean;
};
export type OutOfOrderMessage = { readonly message: BroadcastMessage; readonly since: number };
/** A stored message, with the hop count to use when forwarding it. */
export type StoredMessage = { readonly message: BroadcastMessage; readonly round: number };

/** The state for this node's own broadcasts. */
export type OwnBroadcastState = {
  /**
   * This node's incarnation number, which increases on every restart. It stays 0 until the new number is on
   * disk, and nothing is broadcast until then.
   */
  incarnation: number;
  /** The incarnation number that is being written to disk. */
  claimed: number;
  nextSequence: number;
  readonly waiting: { readonly request: RequestId; readonly payload: Uint8Array }[];
};

/**
 * A neighbour in HyParView's active view. `silentRounds` is the number of keepalive intervals since its last
 * message arrived.
 */
export type Neighbour = { readonly node: NodeId; silentRounds: number };

/** An outstanding JOIN or NEIGHBOR request to a peer. */
export type NeighbourRequest = {
  readonly peer: NodeId;
  readonly ask: 'join' | NeighborPriority;
  /** False while the request is waiting for a link to the peer. */
  sent: boolean;
  deadlineAt: number;
};

/** The state of the HyParView membership protocol. */
export type HyParViewState = {
  readonly random: RandomState;
  /** The cluster's initial nodes. This node sends JOIN to one of them when it has no neighbours. */
  readonly contacts: readonly NodeId[];
  /** The peers that this node is currently connected to. */
  readonly linked: NodeId[];
  /** The peers to which this node has asked the runtime for a link. */
  readonly wanted: NodeId[];
  readonly active: Neighbour[];
  readonly passive: NodeId[];
  /**
   * Failed peers, oldest first, which may be behind a partition that will heal. There are at most
   * `maxRememberedFailedPeers`.
   */
  readonly lost: NodeId[];
  readonly requests: NeighbourRequest[];
  /** True once the node has had a neighbour. Until then it sends JOIN to a contact. */
  hasJoined: boolean;
  /**
   * The peers that have refused to become neighbours since the last attempt to fill the active view. There
   * are at most `maxNeighbourRefusals`.
   */
  readonly refused: NodeId[];
  /** The contacts that were sent JOIN since the last attempt to fill the active view. */
  readonly tried: NodeId[];
  /**
   * The SHUFFLE that this node has sent and that awaits a reply, with the node ids that it contained. Null if
   * there is none.
   */
  shuffle: { readonly id: number; readonly nodes: readonly NodeId[] } | null;
  nextShuffle: number;
  /**
   * Countdown to the next attempt to fill the active view, in intervals of `repairMs`. The current backoff is
   * `fillEvery`.
   */
  fillIn: number;
  fillEvery: number;
  /** Number of slots in the active view that the node fills only at a peer's request. The paper has none. */
  spareSlots: number;
  probeIn: number;
  probeEvery: number;
};

/** A message that has been announced but not received. */
export type MissingMessage = {
  readonly id: MessageId;
  /** The peers that announced the message, in order of arrival. The first is asked next. */
  readonly announcements: { readonly node: NodeId; readonly round: number }[];
  dueAt: number;
};

/** The state of the Plumtree broadcast protocol. */
export type PlumtreeState = {
  readonly random: RandomState;
  /** If true, the node sends every message to all neighbours and leaves the tree unchanged. */
  floods: boolean;
  readonly eager: NodeId[];
  readonly lazy: NodeId[];
  readonly missing: { [messageKey: string]: MissingMessage };
  missingCount: number;
  /** The time at which the timer for missing messages fires, or null if it is not set. */
  missingDueAt: number | null;
  /** The IHAVE announcements that wait to be sent in a batch, each with its recipients (`owedTo`). */
  readonly lazyQueue: { readonly announcement: IHaveAnnouncement; readonly owedTo: readonly NodeId[] }[];
  /**
   * For each neighbour, the number of GRAFT and digest messages answered in the current rate limit window.
   */
  readonly answers: { [node: NodeId]: { since: number; grafts: number; digests: number } };
  /**
   * The range of senders that the last anti-entropy digest covered. If not all senders fit in one digest, the
   * next one continues after this range.
   */
  lastDigestRange: DigestKeyRange;
};

/** The node state that is common to all gossip variants: Plumtree, flooding and fan-out. */
type CommonState = {
  readonly self: NodeId;
  readonly options: GossipOptions;
  readonly origin: OwnBroadcastState;
  readonly store: MessageStore;
};

/** The state of a node that runs Plumtree or flooding over HyParView. */
export type OverlayNodeState = CommonState & {
  readonly kind: 'overlay';
  readonly membership: HyParViewState;
  readonly tree: PlumtreeState;
};
/** The state of a fan-out gossip node, which has no neighbours and picks random peers for each message. */
export type FanOutNodeState = CommonState & {
  readonly kind: 'fan-out';
  readonly random: RandomState;
  readonly contacts: readonly NodeId[];
  readonly linked: NodeId[];
  /** The contacts whose link has gone down. */
  readonly down: NodeId[];
};
/** The state of a gossip node, as plain serializable data. */
export type GossipState = OverlayNodeState | FanOutNodeState;

export function createState(init: ProcessInit<GossipOptions>): GossipState {
  const { self, options, seed } = init;
  const common: CommonState = {
    self,
    options,
    origin: { incarnation: 0, claimed: 0, nextSequence: 1, waiting: [] },
    store: {
      streams: {},
      // Reserve an entry for this node, so that other origins cannot fill the table first.
      incarnations: { [self]: [] },
      originCount: 1,
      stored: {},
      order: [],
      storedBytes: 0,
      usage: {},
      largestOrigin: self,
      held: {},
      heldCount: 0,
      gapsTimerSet: false,
    },
  };
  if (options.variant === 'fan-out') {
    const random = seedRandom(seed, 'fan-out');
    return { kind: 'fan-out', ...common, random, contacts: init.voters, linked: [], down: [] };
  }
  return {
    kind: 'overlay',
    ...common,
    membership: createMembership(seedRandom(seed, 'hyparview'), init.voters),
    tree: createTree(seedRandom(seed, 'plumtree'), options.variant === 'flooding'),
  };
}

function createMembership(random: RandomState, contacts: readonly NodeId[]): HyParViewState {
  return {
    random,
    contacts,
    linked: [],
    wanted: [],
    active: [],
    passive: [],
    lost: [],
    requests: [],
    hasJoined: false,
    refused: [],
    tried: [],
    shuffle: null,
    nextShuffle: 1,
    fillIn: 1,
    fillEvery: 1,
    spareSlots: 0,
    probeIn: 1,
    probeEvery: 1,
  };
}

function createTree(random: RandomState, floods: boolean): PlumtreeState {
  return {
    random,
    floods,
    eager: [],
    lazy: [],
    missing: {},
    missingCount: 0,
    missingDueAt: null,
    lazyQueue: [],
    answers: {},
    lastDigestRange: { after: null, upTo: null },
  };
}

export function isInActiveView({ active }: HyParViewState, node: NodeId): boolean {
  return active.some((neighbour) => neighbour.node === node);
}
