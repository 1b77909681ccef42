/** Maximum length of a node id. */
export const maxNodeIdLength = 64;
/** Maximum number of announcements in one IHAVE message. Further ones go into the next message. */
export const maxAnnouncementsPerIHave = 256;
/**
 * Maximum number of senders that one anti-entropy digest lists, counting each incarnation of a sender
 * separately. The remaining senders go into the next digest.
 */
export const maxStreamsPerDigest = 256;
export const maxRangesPerDigest = 4_096;
/**
 * Maximum number of separate ranges in the set of sequence numbers received from one sender. Each gap adds a
 * range. Beyond this limit, the node stops waiting for the oldest missing messages.
 */
export const maxRangesPerStream = 4_096;
/** Maximum number of broadcasts in one anti-entropy repair message. */
export const maxBroadcastsPerRepair = 64;
export const maxBytesPerRepair = 128 * 1024;
/** Maximum hop count that a message may claim. Real messages make a few dozen hops at most. */
export const maxHops = 10_000;

/**
 * Maximum number of incarnations (periods between restarts) tracked per sender. Messages from older
 * incarnations are neither stored nor delivered.
 */
export const maxIncarnationsPerOrigin = 64;
/**
 * Maximum number of distinct broadcast senders that a node tracks. At this limit it forgets the idle ones.
 */
export const maxTrackedOrigins = 16_384;
/** Maximum number of messages that have been announced or requested but not yet received. */
export const maxMissingMessages = 2_048;
/**
 * Maximum number of messages tracked per peer that the peer has announced with IHAVE and that have not
 * arrived yet.
 */
export const maxMissingMessagesPerPeer = 512;
/** Maximum number of GRAFT messages from one peer that are answered within `rateLimitWindowMs`. */
export const maxGraftRepliesPerWindow = 256;
export const rateLimitWindowMs = 1_000;
/** Maximum number of digests from one peer that are answered within `rateLimitWindowMs`. */
export const maxDigestRepliesPerWindow = 32;
/**
 * With the `fifo` option, the maximum number of out-of-order messages buffered until earlier ones arrive.
 * Beyond this, the node stops waiting for the oldest missing messages.
 */
export const maxOutOfOrderMessages = 4_096;
/**
 * Maximum number of broadcasts that a node queues at start-up, while it writes its new incarnation number
 * (restart count) to disk.
 */
export const maxWaitingBroadcasts = 256;

/** Maximum number of failed peers remembered in case they return. */
export const maxRememberedFailedPeers = 30;
/**
 * Maximum interval between attempts to reach failed peers or to fill the active view, in multiples of
 * `repairMs`.
 */
export const maxBackoffFactor = 16;
/**
 * Number of refused NEIGHBOR requests after which a node stops asking peers until its next attempt to fill
 * the active view.
 */
export const maxNeighbourRefusals = 5;
/** Maximum number of peers to which a node sends JOIN within one `repairMs` interval. */
export const maxJoinAttempts = 32;
/** Maximum number of outstanding JOIN and NEIGHBOR requests. */
export const maxNeighbourRequests = 8;
