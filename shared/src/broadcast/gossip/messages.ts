import type { BroadcastId, NodeId } from '../../core/index.js';

/*
 * Gossip messages have no sender field, because the runtime supplies the authenticated sender with each
 * message.
 */

export type MessageId = BroadcastId;
export type BroadcastMessage = MessageId & { readonly payload: Uint8Array };
/** Identifies a stream: the broadcasts of one origin in one incarnation. */
export type SenderStreamId = Pick<MessageId, 'origin' | 'originIncarnation'>;

/**
 * HyParView's JOIN, which asks a contact to add the sender to the overlay (Algorithm 1). The answer is a
 * `neighborReply`.
 */
export type JoinMessage = { readonly type: 'join' };
/** HyParView's FORWARDJOIN, which takes a random walk through the active views on behalf of a new node. */
export type ForwardJoinMessage = {
  readonly type: 'forwardJoin';
  readonly newNode: NodeId;
  readonly timeToLive: number;
};
/**
 * HyParView's NEIGHBOR, which asks to enter the receiver's active view. A `high` priority request is never
 * refused. It is used when the sender has no neighbours or the receiver is outside its views.
 */
export type NeighborMessage = { readonly type: 'neighbor'; readonly priority: NeighborPriority };
export type NeighborPriority = 'high' | 'low';
export type NeighborReplyMessage = { readonly type: 'neighborReply'; readonly accepted: boolean };
/** HyParView's DISCONNECT, which states that the receiver is not in the sender's active view. */
export type DisconnectMessage = { readonly type: 'disconnect' };
/**
 * A keepalive, which confirms that the receiver is in the sender's active view. Nodes send it to each
 * neighbour periodically to detect broken links.
 */
export type KeepaliveMessage = { readonly type: 'keepalive' };
/**
 * HyParView's SHUFFLE, which takes a random walk through the active views. `path` lists the nodes visited,
 * from the initiator to the sender.
 */
export type ShuffleMessage = {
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
export type ShuffleReplyMessage = {
  readonly type: 'shuffleReply';
  readonly shuffle: number;
  readonly path: readonly NodeId[];
  readonly nodes: readonly NodeId[];
};

/**
 * Plumtree's GOSSIP, which carries a broadcast that is `round` hops from its origin (Algorithm 1). `isRepair`
 * marks a message recovered by anti-entropy, which follows the tree but does not change it.
 */
export type PlumtreeGossipMessage = {
  readonly type: 'gossip';
  readonly message: BroadcastMessage;
  readonly round: number;
  readonly isRepair: boolean;
};
export type IHaveAnnouncement = MessageId & { readonly round: number };
export type IHaveMessage = { readonly type: 'ihave'; readonly announcements: readonly IHaveAnnouncement[] };
/**
 * Plumtree's GRAFT, which makes the link eager and requests a message. `message` is null when the GRAFT only
 * optimises the tree (Algorithm 4).
 */
export type GraftMessage = {
  readonly type: 'graft';
  readonly message: MessageId | null;
  readonly round: number;
};
export type PruneMessage = { readonly type: 'prune' };

/**
 * The sequence numbers received from one incarnation of one sender, as disjoint ascending `[first, last]`
 * ranges.
 */
export type StreamDigest = {
  readonly origin: NodeId;
  readonly originIncarnation: number;
  readonly ranges: readonly (readonly [number, number])[];
};
/**
 * An anti-entropy message that lists the broadcasts that its sender has received. It covers the streams (one
 * per incarnation of an origin) whose keys are above `after` and at most `upTo`, where null means unbounded.
 * The receiver replies with the broadcasts that the sender lacks, and with its own digest if it lacks any
 * itself.
 */
export type AntiEntropyDigest = {
  readonly type: 'digest';
  readonly after: string | null;
  readonly upTo: string | null;
  readonly streams: readonly StreamDigest[];
  readonly isReply: boolean;
};
/**
 * The part of a node's sorted stream keys that one anti-entropy digest covers: above `after` and up to and
 * including `upTo`. A stream is the broadcasts of one origin in one incarnation.
 */
export type DigestKeyRange = Pick<AntiEntropyDigest, 'after' | 'upTo'>;
export type MissedMessage = { readonly message: BroadcastMessage; readonly round: number };
/** Carries messages that the receiver's digest showed to be missing. `more` is true if some did not fit. */
export type AntiEntropyRepairMessage = {
  readonly type: 'repair';
  readonly messages: readonly MissedMessage[];
  readonly more: boolean;
};

export type MembershipMessage =
  | JoinMessage
  | ForwardJoinMessage
  | NeighborMessage
  | NeighborReplyMessage
  | DisconnectMessage
  | KeepaliveMessage
  | ShuffleMessage
  | ShuffleReplyMessage;
export type PlumtreeMessage =
  | PlumtreeGossipMessage
  | IHaveMessage
  | GraftMessage
  | PruneMessage
  | AntiEntropyDigest
  | AntiEntropyRepairMessage;
export type GossipMessage = MembershipMessage | PlumtreeMessage;

/** Returns the key under which a stream (one incarnation of an origin) is stored and sorted. */
export function getStreamKey({ origin, originIncarnation }: SenderStreamId): string {
  return `${origin} ${originIncarnation}`;
}

export function isInStream(message: MessageId, { origin, originIncarnation }: SenderStreamId): boolean {
  return message.origin === origin && message.originIncarnation === originIncarnation;
}

/** Returns the key under which a message is stored. */
export function getMessageKey({ origin, originIncarnation, sequence }: MessageId): string {
  return `${origin} ${originIncarnation} ${sequence}`;
}

/** Returns a copy with only the id fields. */
export function toMessageId({ origin, originIncarnation, sequence }: MessageId): MessageId {
  return { origin, originIncarnation, sequence };
}
