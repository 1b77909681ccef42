import type { BroadcastId, NodeId } from '../core/index.js';

/*
 * Gossip messages have no sender field, because the runtime supplies the authenticated sender with each
 * message.
 */

export type MessageId = BroadcastId;
export type BroadcastMessage = MessageId & { readonly payload: Uint8Array };
/** Identifies a stream, which is all the broadcasts that one node sends between two restarts. */
export type SenderStreamId = Pick<MessageId, 'origin' | 'originIncarnation'>;

/**
 * HyParView's JOIN message, with which a new node asks a known peer to add it to the overlay. The peer
 * responds with a `neighborReply`.
 */
export type JoinMessage = { readonly type: 'join' };
/** HyParView's FORWARDJOIN, which takes a random walk through the active views on behalf of a new node. */
export type ForwardJoinMessage = {
  readonly type: 'forwardJoin';
  readonly newNode: NodeId;
  readonly timeToLive: number;
};
/**
 * HyParView's NEIGHBOR message, which asks the receiver to add the sender to its active view. A `high`
 * priority request is never refused. A node uses that priority when, for example, it has no neighbours left.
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
 * Plumtree's GOSSIP message, which carries a broadcast. `round` is the number of hops from the original
 * sender. `isRepair` is true if the broadcast was recovered by anti-entropy, in which case it does not change
 * the tree.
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
 * Plumtree's GRAFT message, which adds a link to the broadcast tree and requests a missing broadcast.
 * `message` is null if only the link is wanted.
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
 * An anti-entropy message that lists the broadcasts that a node has received. The receiver replies with the
 * missing ones, and with its own digest if it lacks any itself.
 *
 * A digest may cover only some senders: those whose sort keys are above `after` and at most `upTo`. Null
 * means unbounded.
 */
export type AntiEntropyDigest = {
  readonly type: 'digest';
  readonly after: string | null;
  readonly upTo: string | null;
  readonly streams: readonly StreamDigest[];
  readonly isReply: boolean;
};
/**
 * The range of senders that one anti-entropy digest covers, when they do not all fit. It includes the sort
 * keys above `after`, up to and including `upTo`.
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

/**
 * Returns the string key that identifies one incarnation of a broadcast sender. It is used for lookup and
 * sorting.
 */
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
