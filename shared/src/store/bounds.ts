import { maxNodeIdLength } from '../core/index.js';
import { storeLimits } from './command.js';

/*
 * Limits on sessions, and the resulting maximum snapshot size. Separate from the store because disks and
 * links need only these.
 */

/** Maximum number of sessions. Beyond it, the session least recently used in the log is evicted. */
export const maxSessions = 1_024;
/**
 * Maximum number of sessions per client, which opens a new one after each restart. Opening more evicts one of
 * the client's own sessions, so that it cannot evict those of others.
 */
export const maxSessionsPerClient = 4;
/** Maximum number of answers cached per session for deduplication. More than a client may have in flight. */
export const maxCachedAnswersPerSession = 2_048;
/** Snapshot overhead per cached answer: a list header, the sequence number and the length. */
export const cachedAnswerOverheadBytes = 15;
/**
 * Maximum snapshot size of one session's cached answers. It is twice the space needed if 256 in-flight
 * commands each get an answer that contains a value of the maximum size.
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
 * Maximum number of servers recorded as stating that a session has timed out, before the session expires. It
 * equals the largest number of Byzantine nodes that any cluster tolerates.
 */
export const maxSessionExpiryClaims = 8;

/**
 * Snapshot size of a session without its answers: some numbers and two names at three bytes per character.
 */
const sessionOverheadBytes = 32 + 2 * 3 * maxNodeIdLength;
/** Maximum snapshot size of one session's watches, watch events and expiry state. */
const maxResourceBytes = maxWatchBytesPerSession + 64 + (1 + maxSessionExpiryClaims) * 3 * maxNodeIdLength;
/** Maximum snapshot size apart from entries and answers: headers, sessions and their resources. */
const maxOverheadBytes = 1_024 + (sessionOverheadBytes + maxResourceBytes) * maxSessions;
/** Upper bound on the size of a store snapshot. Disks and peers must accept snapshots of this size. */
export const maxStoreSnapshotBytes = storeLimits.maxBytes + maxTotalCachedAnswerBytes + maxOverheadBytes;
