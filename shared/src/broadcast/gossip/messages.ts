import type { BroadcastId, NodeId } from '../../core/index.js';

/**
 * Gossip messages have no sender field, because the runtime supplies the authenticated sender with each
 * message.
 */

export type MessageId = BroadcastId;
export type Broadcast = MessageId & { readonly payload: Uint8Array };
/** Identifies a stream: the broadcasts of one origin in one incarnation. */
export type Life = Pick<MessageId, 'origin' | 'incarnation'>;

/**
 * HyParView's JOIN, which asks a contact to add the sender to the overlay (Algorithm 1). The answer is a
 * `neighborReply`.
 */
export type Join = { readonly type: 'join' };
/** HyParView's FORWARDJOIN, which takes a random walk through the active views on behalf of a new node. */
export type ForwardJoin = {
  readonly type: 'forwardJoin';
  readonly newNode: NodeId;
  readonly timeToLive: number;
};
/**
 * HyParView's NEIGHBOR, which asks to enter the receiver's active view. A `high` priority request is never
 * refused. It is used when the sender has no neighbours or the receiver is outside its views.
 */
export type Neighbor = { readonly type: 'neighbor'; readonly priority: Priority };
export type Priority = 'high' | 'low';
export type NeighborReply = { readonly type: 'neighborReply'; readonly accepted: boolean };
/** HyParView's DISCONNECT, which states that the receiver is not in the sender's active view. */
export type Disconnect = { readonly type: 'disconnect' };
/**
 * States that the receiver is in the sender's active view. Nodes send it to each neighbour periodically to
 * detect broken links.
 */
export type Keepalive = { readonly type: 'keepalive' };
/**
 * HyParView's SHUFFLE, which takes a random walk through the active views. `path` lists the nodes visited,
 * from the initiator to the sender.
 */
export type Shuffle = {
  readonly type: 'shuffle';
  readonly shuffle: number;
  readonly timeToLive: number;
  readonly path: readonly NodeId[];
  readonly nodes: readonly NodeId[];
};
/**
 * HyParView's SHUFFLEREPLY, which travels back along the shuffle's path. `path` lists the nodes still to
 * visit.
 */
export type ShuffleReply = {
  readonly type: 'shuffleReply';
  readonly shuffle: number;
  readonly path: readonly NodeId[];
  readonly nodes: readonly NodeId[];
};

/**
 * Plumtree's GOSSIP, which carries a broadcast that is `round` hops from its origin (Algorithm 1). `isRepair`
 * marks a message recovered by anti-entropy, which follows the tree but does not change it.
 */
export type Gossip = {
  readonly type: 'gossip';
  readonly message: Broadcast;
  readonly round: number;
  readonly isRepair: boolean;
};
export type Announcement = MessageId & { readonly round: number };
export type IHave = { readonly type: 'ihave'; readonly announcements: readonly Announcement[] };
/**
 * Plumtree's GRAFT, which makes the link eager and requests a message. `message` is null when the GRAFT only
 * optimises the tree (Algorithm 4).
 */
export type Graft = { readonly type: 'graft'; readonly message: MessageId | null; readonly round: number };
export type Prune = { readonly type: 'prune' };

/** The sequence numbers received from one stream, as disjoint ascending `[first, last]` ranges. */
export type StreamDigest = {
  readonly origin: NodeId;
  readonly incarnation: number;
  readonly ranges: readonly (readonly [number, number])[];
};
/**
 * Lists what the sender has received in the streams whose keys are above `after` and at most `upTo` (null
 * means unbounded). The receiver answers with a `repair` of the messages that the sender lacks, and with its
 * own digest if it lacks any itself.
 */
export type Digest = {
  readonly type: 'digest';
  readonly after: string | null;
  readonly upTo: string | null;
  readonly streams: readonly StreamDigest[];
  readonly isReply: boolean;
};
/** The range of stream keys that a digest covers: above `after` and up to and including `upTo`. */
export type DigestPart = Pick<Digest, 'after' | 'upTo'>;
export type Missed = { readonly message: Broadcast; readonly round: number };
/** Carries messages that the receiver's digest showed to be missing. `more` is true if some did not fit. */
export type Repair = {
  readonly type: 'repair';
  readonly messages: readonly Missed[];
  readonly more: boolean;
};

export type MembershipMessage =
  | Join
  | ForwardJoin
  | Neighbor
  | NeighborReply
  | Disconnect
  | Keepalive
  | Shuffle
  | ShuffleReply;
export type TreeMessage = Gossip | IHave | Graft | Prune | Digest | Repair;
export type GossipMessage = MembershipMessage | TreeMessage;

/** Returns the key under which a stream (one incarnation of an origin) is stored and sorted. */
export function streamKey({ origin, incarnation }: Life): string {
  return `${origin} ${incarnation}`;
}

export function isOf(message: MessageId, { origin, incarnation }: Life): boolean {
  return message.origin === origin && message.incarnation === incarnation;
}

/** Returns the key under which a message is stored. */
export function messageKey({ origin, incarnation, sequence }: MessageId): string {
  return `${origin} ${incarnation} ${sequence}`;
}

/** Returns a copy with only the id fields. */
export function idOf({ origin, incarnation, sequence }: MessageId): MessageId {
  return { origin, incarnation, sequence };
}
