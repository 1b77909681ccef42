import { maxNodeIdLength } from '../core/index.js';
import { storeLimits } from './command.js';

/*
 * Limits on sessions, and the resulting maximum snapshot size. Separate from the store because disks and
 * links need only these.
 */

/** Maximum number of sessions. Beyond it, the session least recently used in the log is evicted. */
export const maxSessions = 1_024;
/**
 * Maximum number of sessions per client, which needs one per incarnation. Opening more evicts the client's
 * own, so that it cannot evict those of others.
 */
export const maxSessionsPerClient = 4;
/** Maximum number of answers cached per session for deduplication. More than a client may have in flight. */
export const maxCachedAnswers = 2_048;
/** Snapshot overhead per cached answer: a list header, the sequence number and the length. */
export const answerOverheadBytes = 15;
/**
 * Maximum snapshot size of one session's cached answers. Twice what 256 in-flight commands need if each fails
 * with the largest value.
 */
export const maxAnswerBytesPerSession = 8 * 1024 * 1024;
/** Maximum snapshot size of all cached answers. Beyond it, the session with the most bytes is evicted. */
export const maxTotalAnswerBytes = 24 * 1024 * 1024;

/** Maximum snapshot size of a session's watches and unacknowledged events. */
export const maxWatchBytes = 16 * 1024;
/** Snapshot overhead per watch, in addition to its path. */
export const watchOverheadBytes = 40;
/** Maximum number of ephemeral entries per session. Bounded because they are all deleted in one step. */
export const maxEphemeralEntries = 1_024;
/**
 * Maximum number of expiry claims stored for a session that has not expired: the most Byzantine nodes that
 * any run tolerates.
 */
export const maxExpiryClaims = 8;

/**
 * Snapshot size of a session without its answers: some numbers and two names at three bytes per character.
 */
const sessionOverheadBytes = 32 + 2 * 3 * maxNodeIdLength;
/** Maximum snapshot size of one session's resources. */
const maxResourceBytes = maxWatchBytes + 64 + (1 + maxExpiryClaims) * 3 * maxNodeIdLength;
/** Maximum snapshot size apart from entries and answers: headers, sessions and their resources. */
const maxOverheadBytes = 1_024 + (sessionOverheadBytes + maxResourceBytes) * maxSessions;
/** Upper bound on the size of a store snapshot. Disks and peers must accept snapshots of this size. */
export const maxStoreSnapshotBytes = storeLimits.maxBytes + maxTotalAnswerBytes + maxOverheadBytes;
