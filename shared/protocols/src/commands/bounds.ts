import { maxNodeIdLength } from '../core/index.js';

/*
 * Limits on the store and its sessions, and the resulting maximum snapshot size. Separate from the store because
 * disks and links need only these.
 */

export const storeLimits = {
  /** Maximum encoded size of a value. Enough for a page of text. */
  maxValueBytes: 16 * 1024,
  /** Maximum size of a path: 16 segments of 64 characters, at up to four bytes each. */
  maxPathBytes: 16 * (1 + 64 * 4),
  /** Maximum number of paths with a value. More than a classroom needs, and manageable on a phone. */
  maxEntries: 100_000,
  /**
   * Maximum total size of all key-value entries, as measured in a snapshot. It keeps snapshots small enough
   * to store and to send.
   */
  maxBytes: 24 * 1024 * 1024,
  /**
   * Maximum number of paths in one `list` result. It is limited because a single message may request hundreds
   * of lists.
   */
  maxListPaths: 1_024,
  maxListBytes: 64 * 1024,
} as const;

/** Maximum number of sessions. Beyond it, the session least recently used in the log is evicted. */
export const maxSessions = 1_024;
/**
 * Maximum number of sessions per client. A client that opens more loses one of its own, so it cannot crowd
 * out other clients.
 */
export const maxSessionsPerClient = 4;
/** Maximum number of answers cached per session for deduplication. More than a client may have in flight. */
export const maxCachedAnswersPerSession = 2_048;
/** Snapshot overhead per cached answer: a list header, the sequence number and the length. */
export const cachedAnswerOverheadBytes = 15;
/**
 * Maximum total size of the answers cached for one session. It is twice what 256 answers of the maximum size
 * need.
 */
export const maxCachedAnswerBytesPerSession = 8 * 1024 * 1024;
/** Maximum snapshot size of all cached answers. Beyond it, the session with the most bytes is evicted. */
export const maxTotalCachedAnswerBytes = 24 * 1024 * 1024;

/**
 * Bytes that a session takes in a snapshot, excluding its cached answers. It allows for a few numbers, the
 * client id, and one eviction record with another client id.
 */
const sessionOverheadBytes = 48 + 2 * 3 * maxNodeIdLength;
/** Maximum snapshot size of everything except key-value entries and cached answers. */
const maxOverheadBytes = 1_024 + sessionOverheadBytes * maxSessions;
/** Upper bound on the size of a store snapshot. Disks and peers must accept snapshots of this size. */
export const maxStoreSnapshotBytes = storeLimits.maxBytes + maxTotalCachedAnswerBytes + maxOverheadBytes;
