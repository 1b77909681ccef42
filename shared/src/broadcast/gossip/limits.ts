/** Maximum length of a node id. */
export const idLengthMax = 64;
/** Maximum number of announcements in one IHAVE message. Further ones go into the next message. */
export const announcementsMax = 256;
/**
 * Maximum number of streams in one digest, and of their ranges in total. The next digest continues where this
 * one ended.
 */
export const digestStreamsMax = 256;
export const digestRangesMax = 4_096;
/**
 * Maximum number of received ranges per stream. Beyond this, the oldest gap is abandoned. By then the origin
 * has sent at least twice this many later messages, so neighbours with the default store size have evicted
 * the missing ones.
 */
export const rangesMax = 4_096;
/** Maximum number of messages and of bytes in one repair message. Two of the largest payloads fit. */
export const repairMessagesMax = 64;
export const repairBytesMax = 128 * 1024;
/** Maximum hop count that a message may claim. Real messages make a few dozen hops at most. */
export const roundMax = 10_000;

/**
 * Maximum number of incarnations tracked per origin. Messages from older ones are neither stored nor
 * delivered.
 */
export const incarnationsMax = 64;
/** Maximum number of known origins. Messages from further origins are ignored. */
export const originsMax = 16_384;
/** Maximum number of messages that have been announced or requested but not yet received. */
export const missingMax = 2_048;
/** Maximum number of missing messages that one peer may have announced. */
export const missingPerPeerMax = 512;
/** Maximum number of GRAFT messages from one peer that are answered within `rateLimitWindowMs`. */
export const graftAnswersMax = 256;
export const graftWindowMs = 1_000;
/** Maximum number of digests from one peer that are answered within `rateLimitWindowMs`. */
export const digestAnswersMax = 32;
/**
 * With the `fifo` option, the maximum number of messages held back for earlier ones. Beyond this, the oldest
 * gap is abandoned early.
 */
export const heldMax = 4_096;
/** Maximum number of local broadcasts that wait for the incarnation number to become durable. */
export const waitingMax = 256;

/** Maximum number of failed peers remembered in case they return. */
export const lostMax = 30;
/**
 * Maximum interval between attempts to reach failed peers or to fill the active view, in multiples of
 * `repairMs`.
 */
export const backoffMax = 16;
/**
 * Number of refusals after which a node stops asking candidates until its next attempt to fill the active
 * view.
 */
export const refusalsMax = 5;
/** Maximum number of contacts that a node asks to JOIN before it waits for the next repair. */
export const triedMax = 32;
/** Maximum number of outstanding JOIN and NEIGHBOR requests. */
export const requestsMax = 8;
