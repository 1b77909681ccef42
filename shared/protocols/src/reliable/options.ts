import { maxWindowSize, payloadBytesLimit } from '../common/broadcast/schemas.js';
import { type Limits, OptionsError, parseNamedOptions } from '../core/index.js';
import { type DetectorOptions, parseDetectorOptions } from '../detector/index.js';

/**
 * Options of reliable broadcast. Durations are in milliseconds of cluster time, a clock that the user can
 * slow down or pause.
 */
export type ReliableBroadcastOptions = {
  /**
   * Delivers a message only once a majority of the voters has it on disk, so that all nodes get it even if a
   * node that delivered it crashes permanently.
   */
  readonly uniform: boolean;
  /** Delivers the broadcasts of each origin in the order in which they were sent. */
  readonly fifo: boolean;
  /**
   * If true, every node relays every message immediately. Otherwise a node relays a message only if it
   * suspects that the sender has crashed.
   */
  readonly eager: boolean;
  /**
   * Time after which an unacknowledged message is retransmitted. It backs off to at most 16 times this value.
   */
  readonly retransmitMs: number;
  /**
   * Interval between anti-entropy rounds, at least 50. With 0, nodes compare digests only when a link opens,
   * and voters relay the broadcasts of non-voters.
   */
  readonly syncEveryMs: number;
  /** In slow motion, the time from the first to the last copy that the origin sends. With 0, all leave at once. */
  readonly staggerMs: number;
  /** Options of the underlying failure detector. */
  readonly detector: DetectorOptions;
} & Limits<typeof limits>;

/**
 * Default options of the failure detector. Each node monitors at most eight peers, which limits its links. It
 * rarely switches to other peers, because a closed link looks like a crash and causes needless relaying.
 */
const detectorDefaults = { watchedMax: 8, rotateMs: 600_000 } as const;

export const optionSpecs = {
  uniform: false,
  fifo: false,
  eager: false,
  retransmitMs: { defaultValue: 200, min: 10, max: 5_000 },
  syncEveryMs: { defaultValue: 2_000, min: 0, max: 30_000 },
  staggerMs: { defaultValue: 0, min: 0, max: 1_000 },
  detector: (given: unknown): DetectorOptions => parseDetectorOptions(given, detectorDefaults),
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /**
   * Maximum number of unacknowledged messages in flight to one peer. It also limits how many messages a
   * receiver accepts after a missing one.
   */
  windowMax: { defaultValue: 64, min: 1, max: maxWindowSize },
  /**
   * Maximum number of this node's broadcasts that may await acknowledgement from a reachable peer. Further
   * broadcasts are refused with a `busy` error.
   */
  pendingMax: { defaultValue: 128, min: 1, max: 4_096 },
  /** Maximum number of log entries kept for peers that missed them. Beyond this, the oldest are dropped. */
  storeMax: { defaultValue: 8_192, min: 4, max: 65_536 },
  /** Total size of the stored payloads. */
  storeBytesMax: { defaultValue: 16 * 1024 * 1024, min: 1_024, max: 64 * 1024 * 1024 },
  /** Size of the largest payload. */
  payloadBytesMax: { defaultValue: 16 * 1024, min: 256, max: payloadBytesLimit },
} as const;

export const minDigestIntervalMs = 50;

/**
 * Validates options and limits, and fills in defaults. Throws an `OptionsError` that explains how to fix
 * invalid ones.
 */
export function parseOptions(given: unknown): ReliableBroadcastOptions {
  const options = parseNamedOptions('reliable', optionSpecs, given, { limits });
  if (options.storeBytesMax < 2 * options.payloadBytesMax) {
    throw new OptionsError('storeBytesMax must be at least twice payloadBytesMax.');
  }
  if (options.syncEveryMs > 0 && options.syncEveryMs < minDigestIntervalMs) {
    throw new OptionsError(
      `syncEveryMs must be 0, or at least ${minDigestIntervalMs}, because each round sends a digest to every peer.`,
    );
  }
  return options;
}
