/** Maximum length of a node id. */
export const maxNodeIdLength = 64;
/** Maximum number of announcements in one IHAVE message. Further ones go into the next message. */
export const maxAnnouncementsPerIHave = 256;
/**
 * Maximum number of streams (one per incarnation of a sender) in one anti-entropy digest. The next digest
 * continues where this one ended.
 */
export const maxStreamsPerDigest = 256;
export const maxRangesPerDigest = 4_096;
/**
 * Maximum number of separate ranges of received sequence numbers kept for one incarnation of a sender. Beyond
 * this, the node gives up on the oldest missing messages. With the default store size, its neighbours have
 * evicted them by then anyway.
 */
export const maxRangesPerStream = 4_096;
/** Maximum number of broadcasts in one anti-entropy repair message. */
export const maxBroadcastsPerRepair = 64;
export const maxBytesPerRepair = 128 * 1024;
/** Maximum hop count that a message may claim. Real messages make a few dozen hops at most. */
export const maxHops = 10_000;

/**
 * Maximum number of incarnations tracked per origin. Messages from older ones are neither stored nor
 * delivered.
 */
export const maxIncarnationsPerOrigin = 64;
/** Maximum number of known origins. Messages from further origins are ignored. */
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
/** Maximum number of local broadcasts that wait for the incarnation number to become durable. */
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
/** Maximum number of contacts that a node asks to JOIN before it waits for the next repair. */
export const maxJoinAttempts = 32;
/** Maximum number of outstanding JOIN and NEIGHBOR requests. */
export const maxNeighbourRequests = 8;
