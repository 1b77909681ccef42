import {
  type NodeId,
  type ProcessInit,
  type RandomState,
  type RequestId,
  seedRandom,
} from '../../core/index.js';
import type { Announcement, BroadcastMessage, DigestRange, MessageId, NeighborPriority } from './messages.js';
import type { GossipOptions } from './options.js';

/** The receive state of one stream, which is one incarnation of an origin. */
export type StreamState = {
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
   * With the `fifo` option, the number of messages held back for `nextDelivery`. `waitsSince` is when the
   * first of them arrived, or null.
   */
  held: number;
  waitsSince: number | null;
};

/** Records which messages have been received, and stores recent ones for peers that request them. */
export type MessageStore = {
  readonly streams: { [streamKey: string]: StreamState };
  /**
   * The tracked incarnations of each known origin, ascending. Only the newest `maxIncarnationsPerOrigin` are
   * kept.
   */
  readonly incarnations: { [origin: NodeId]: number[] };
  originCount: number;
  readonly stored: { [messageKey: string]: StoredMessage };
  /** The keys of `stored`, oldest first. */
  order: string[];
  storedBytes: number;
  /** With the `fifo` option, the messages held back until earlier ones arrive. */
  readonly held: { [messageKey: string]: HeldMessage };
  heldCount: number;
  gapsTimerSet: boolean;
};
export type HeldMessage = { readonly message: BroadcastMessage; readonly since: number };
/** A stored message, with the hop count to use when forwarding it. */
export type StoredMessage = { readonly message: BroadcastMessage; readonly round: number };

/** The state for this node's own broadcasts. */
export type LocalOriginState = {
  /** This node's incarnation number. It is 0, and nothing is broadcast, until the number is durable. */
  incarnation: number;
  /** The incarnation number that is being written to disk. */
  claimed: number;
  nextSequence: number;
  readonly waiting: { readonly request: RequestId; readonly payload: Uint8Array }[];
};

/**
 * A member of the active view. `silentRounds` counts this node's keepalive rounds since it last received a
 * message from that neighbour.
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
export type MembershipState = {
  readonly random: RandomState;
  /** The run's initial nodes, which serve as contacts when this node has no neighbours. */
  readonly contacts: readonly NodeId[];
  /** The peers that this node is currently connected to. */
  readonly linked: NodeId[];
  /** The peers to which this node has asked the runtime for a link. */
  readonly wanted: NodeId[];
  readonly active: Neighbour[];
  readonly passive: NodeId[];
  /**
   * Failed peers, oldest first, which may be behind a partition that will heal. There are at most
   * `maxLostPeers`.
   */
  readonly lost: NodeId[];
  readonly requests: NeighbourRequest[];
  /** True once the node has had a neighbour. Until then it sends JOIN to a contact. */
  hasJoined: boolean;
  /**
   * The peers that have refused since the last attempt to fill the active view. There are at most
   * `maxRefusals`.
   */
  readonly refused: NodeId[];
  /** The contacts that were sent JOIN since the last attempt to fill the active view. */
  readonly tried: NodeId[];
  /** The shuffle in progress and the nodes that it carried. */
  shuffle: { readonly id: number; readonly nodes: readonly NodeId[] } | null;
  nextShuffle: number;
  /**
   * Backoff state, in repair intervals: the time until the next attempt to fill the active view, and the time
   * between attempts. `probeIn` and `probeEvery` do the same for probing failed peers.
   */
  fillIn: number;
  fillEvery: number;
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
export type TreeState = {
  readonly random: RandomState;
  /** If true, the node sends every message to all neighbours and leaves the tree unchanged. */
  floods: boolean;
  readonly eager: NodeId[];
  readonly lazy: NodeId[];
  readonly missing: { [messageKey: string]: MissingMessage };
  missingCount: number;
  /** The time at which the timer for missing messages fires, or null if it is not set. */
  missingDueAt: number | null;
  /**
   * Announcements waiting to be sent together, each with the peers that were lazy when its message was
   * pushed.
   */
  readonly lazyQueue: { readonly announcement: Announcement; readonly owedTo: readonly NodeId[] }[];
  /**
   * For each neighbour, the number of GRAFT and digest messages answered in the current rate limit window.
   */
  readonly answers: { [node: NodeId]: { since: number; grafts: number; digests: number } };
  /** The range of streams that the last digest covered. */
  lastDigestRange: DigestRange;
};

/** The state that overlay nodes and fan-out nodes have in common. */
type CommonState = {
  readonly self: NodeId;
  readonly options: GossipOptions;
  readonly origin: LocalOriginState;
  readonly store: MessageStore;
};

/** The state of a node that runs Plumtree or flooding over HyParView. */
export type OverlayState = CommonState & {
  readonly kind: 'overlay';
  readonly membership: MembershipState;
  readonly tree: TreeState;
};
/** The state of a fan-out gossip node, which has no neighbours and picks random peers for each message. */
export type FanOutState = CommonState & {
  readonly kind: 'fan-out';
  readonly random: RandomState;
  readonly contacts: readonly NodeId[];
  readonly linked: NodeId[];
  /** The contacts whose link has gone down. */
  readonly down: NodeId[];
};
/** The state of a gossip node, as plain serializable data. */
export type GossipState = OverlayState | FanOutState;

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

function createMembership(random: RandomState, contacts: readonly NodeId[]): MembershipState {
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
    probeIn: 1,
    probeEvery: 1,
  };
}

function createTree(random: RandomState, floods: boolean): TreeState {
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

export function isInActiveView({ active }: MembershipState, node: NodeId): boolean {
  return active.some((neighbour) => neighbour.node === node);
}
