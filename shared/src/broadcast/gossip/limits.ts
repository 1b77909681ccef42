/** Maximum length of a node id. */
export const maxIdLength = 64;
/** Maximum number of announcements in one IHAVE message. Further ones go into the next message. */
export const maxAnnouncements = 256;
/**
 * Maximum number of streams in one digest, and of their ranges in total. The next digest continues where this
 * one ended.
 */
export const maxDigestStreams = 256;
export const maxDigestRanges = 4_096;
/**
 * Maximum number of received ranges per stream. Beyond this, the oldest gap is abandoned. By then the origin
 * has sent at least twice this many later messages, so neighbours with the default store size have evicted
 * the missing ones.
 */
export const maxRangesPerStream = 4_096;
/** Maximum number of messages and of bytes in one repair message. Two of the largest payloads fit. */
export const maxRepairMessages = 64;
export const maxRepairBytes = 128 * 1024;
/** Maximum hop count that a message may claim. Real messages make a few dozen hops at most. */
export const maxHops = 10_000;

/**
 * Maximum number of incarnations tracked per origin. Messages from older ones are neither stored nor
 * delivered.
 */
export const maxIncarnationsPerOrigin = 64;
/** Maximum number of known origins. Messages from further origins are ignored. */
export const maxOrigins = 16_384;
/** Maximum number of messages that have been announced or requested but not yet received. */
export const maxMissingMessages = 2_048;
/** Maximum number of missing messages that one peer may have announced. */
export const maxMissingPerPeer = 512;
/** Maximum number of GRAFT messages from one peer that are answered within `rateLimitWindowMs`. */
export const maxGraftAnswers = 256;
export const rateLimitWindowMs = 1_000;
/** Maximum number of digests from one peer that are answered within `rateLimitWindowMs`. */
export const maxDigestAnswers = 32;
/**
 * With the `fifo` option, the maximum number of messages held back for earlier ones. Beyond this, the oldest
 * gap is abandoned early.
 */
export const maxHeldMessages = 4_096;
/** Maximum number of local broadcasts that wait for the incarnation number to become durable. */
export const maxWaitingBroadcasts = 256;

/** Maximum number of failed peers remembered in case they return. */
export const maxLostPeers = 30;
/**
 * Maximum interval between attempts to reach failed peers or to fill the active view, in multiples of
 * `repairMs`.
 */
export const maxBackoffFactor = 16;
/**
 * Number of refusals after which a node stops asking candidates until its next attempt to fill the active
 * view.
 */
export const maxRefusals = 5;
/** Maximum number of contacts that a node asks to JOIN before it waits for the next repair. */
export const maxJoinAttempts = 32;
/** Maximum number of outstanding JOIN and NEIGHBOR requests. */
export const maxNeighbourRequests = 8;
