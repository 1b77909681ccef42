import { maxStoreSnapshotBytes } from '@quorate/protocols/commands';

/**
 * Maximum number of messages waiting in a node's inbox for their delivery time. Further messages are dropped,
 * as by a full socket buffer.
 */
export const maxInboxMessages = 20_000;
/**
 * Maximum total size of the frames in a node's inbox, so that a long pause cannot exhaust a phone's memory.
 */
export const maxInboxBytes = 32 * 1024 * 1024;
/**
 * Maximum number of outgoing messages waiting for a signature, or queued behind one that is. Further messages
 * are dropped.
 */
export const maxOutboxMessages = 20_000;
/** Maximum number of signed statements in one message, unless the protocol sets its own limit. */
export const maxSignaturesPerMessage = 256;
/** Maximum number of messages held until a write is durable. Further messages are dropped. */
export const maxMessagesAwaitingDiskWrite = 20_000;
/** Maximum number of outgoing messages that breakpoints may hold at a node. Further messages are dropped. */
export const maxHeldMessages = 256;
/** Maximum number of events that may be queued for a protocol process while it is still opening its disk. */
export const maxEventsBeforeStart = 20_000;
/** Maximum number of links that one protocol process may request. A browser tab supports no more. */
export const maxRequestedLinks = 256;
/** Maximum number of pending local requests. Further requests fail with `busy`. */
export const maxPendingRequests = 4_096;
/** Maximum number of queries waiting for the store to catch up. Exceeding it indicates a protocol bug. */
export const maxPendingQueries = 20_000;
/**
 * Size of a snapshot chunk, in bytes. It is small, so that a snapshot transfer does not hold up other traffic
 * for long.
 */
export const snapshotChunkBytes = 48 * 1024;
/** Size of the largest snapshot that a node accepts, which is the largest that the store produces. */
export const maxSnapshotBytes = maxStoreSnapshotBytes;
/**
 * Number of snapshots that a process can receive at once. The actual limit is raised above this if many nodes
 * may be Byzantine.
 */
export const minConcurrentIncomingSnapshots = 4;
/**
 * Maximum number of snapshot chunks and acknowledgements waiting for their delivery time. Each transfer has
 * only a few in flight.
 */
export const maxQueuedSnapshotFrames = 1_024;
export const maxQueuedSnapshotBytes = 8 * 1024 * 1024;
/**
 * Maximum number of queued frames that request or return signed statements as evidence of equivocation.
 * Further frames are dropped, and the request is retried.
 */
export const maxQueuedEvidenceFrames = 64;
export const maxEvidenceFrameBytes = 16 * 1024;
/**
 * Maximum size of one batch of disk operations. Fits the largest snapshot and the values and entries written
 * with it.
 */
export const maxDiskBatchBytes = maxSnapshotBytes + 16 * 1024 * 1024;
/** Size at which a disk stops adding batches to a group commit, which bounds the records in its files. */
export const maxGroupCommitBytes = 16 * 1024 * 1024;
/** Time without an acknowledgement after which a snapshot transfer resends its last chunk, in cluster ms. */
export const snapshotRetryMs = 1_000;
/** Number of retries without progress after which a snapshot transfer is abandoned. */
export const maxSnapshotRetries = 8;
/**
 * Time without a new chunk after which the receiver discards a partial snapshot as abandoned, in cluster ms.
 */
export const snapshotAbandonTimeoutMs = snapshotRetryMs * (maxSnapshotRetries + 2);
/**
 * How long a partial snapshot is kept after the link to its sender goes down, so that the transfer can
 * resume, in cluster ms.
 */
export const partialSnapshotRetentionMs = 120_000;
/**
 * A node that has not run for this long is considered to have slept, which invalidates its timing
 * assumptions. In cluster ms, at a speed of at least `minSleepDetectionSpeed`.
 */
export const sleepThresholdMs = 1_000;
/**
 * Slower speeds do not lengthen sleep detection any further. At 1/40, `sleepThresholdMs` would be 40 s, and a
 * phone that was locked for less would wake with an expired election timeout.
 */
export const minSleepDetectionSpeed = 1 / 2;
/**
 * How much further `Date` must advance than the monotonic clock to show that the machine has slept, in real
 * ms. Smaller differences come from rounding by the browser.
 */
export const clockStallThresholdMs = 250;
/**
 * Interval at which the runtime checks whether the machine slept, in real ms. In slow motion it grows with
 * `sleepThresholdMs`.
 */
export const sleepCheckIntervalMs = 250;
/**
 * Transit time of a message in slow motion, in cluster ms. At 1/40 speed this is about one real second: long
 * enough to watch, and well below an election timeout.
 */
export const slowMotionTransitMs = 25;
/** The highest speed at which a timer's `slowMotionMs` applies. Above it, real delays rival the transit time. */
export const maxSlowMotionTimerSpeed = 1 / 20;
/**
 * Transit time of a snapshot chunk or acknowledgement in slow motion, in cluster ms. Short, because a
 * snapshot can have hundreds of chunks.
 */
export const slowMotionBulkTransitMs = 1;
