import { maxNodeIdLength } from '../core/index.js';
import { storeLimits } from './command.js';

/*
 * Limits on sessions, and the resulting maximum snapshot size. Separate from the store because disks and
 * links need only these.
 */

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

/** Maximum snapshot size of a session's watches and unacknowledged events. */
export const maxWatchBytesPerSession = 16 * 1024;
/** Snapshot overhead per watch, in addition to its path. */
export const watchOverheadBytes = 40;
/** Maximum number of ephemeral entries per session. Bounded because they are all deleted in one step. */
export const maxEphemeralEntries = 1_024;
/**
 * Maximum number of timeout reports stored for a session that has not expired yet. A session expires once f +
 * 1 servers report it, so this is the largest f that any cluster tolerates.
 */
export const maxSessionExpiryClaims = 8;

/**
 * Bytes that a session takes in a snapshot, excluding its cached answers. It allows for a few numbers, the
 * client id, the nonce and the id of one ended implicit session.
 */
const sessionOverheadBytes = 41 + 2 * 3 * maxNodeIdLength;
/** Maximum snapshot size of one session's watches, watch events and expiry state. */
const maxResourceBytes = maxWatchBytesPerSession + 64 + (1 + maxSessionExpiryClaims) * 3 * maxNodeIdLength;
/**
 * Maximum snapshot size of everything except key-value entries and cached answers: headers, sessions and
 * their watches.
 */
const maxOverheadBytes = 1_024 + (sessionOverheadBytes + maxResourceBytes) * maxSessions;
/** Upper bound on the size of a store snapshot. Disks and peers must accept snapshots of this size. */
export const maxStoreSnapshotBytes = storeLimits.maxBytes + maxTotalCachedAnswerBytes + maxOverheadBytes;
