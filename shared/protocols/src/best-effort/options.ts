import { payloadBytesLimit } from '../common/broadcast/schemas.js';
import { type Limits, OptionsError, parseNamedOptions } from '../core/index.js';

/** Options of best-effort broadcast. Durations are in milliseconds of cluster time. */
export type BestEffortOptions = {
  /**
   * Time until an unacknowledged message is retransmitted, at least 10. With 0, each message is sent once.
   */
  readonly retransmitMs: number;
  /** In slow motion, the time from the first to the last copy that the origin sends. With 0, all leave at once. */
  readonly staggerMs: number;
} & Limits<typeof limits>;

export const optionSpecs = {
  retransmitMs: { defaultValue: 200, min: 0, max: 5_000 },
  staggerMs: { defaultValue: 0, min: 0, max: 1_000 },
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /** Maximum number of unacknowledged messages in flight to one peer. Further messages wait. */
  windowMax: { defaultValue: 64, min: 1, max: 1_024 },
  /** Maximum number of messages queued for one peer, sent or not. Beyond this, the oldest is dropped. */
  pendingMax: { defaultValue: 1_024, min: 1, max: 16_384 },
  /** Size of the largest payload. */
  payloadBytesMax: { defaultValue: 16 * 1024, min: 256, max: payloadBytesLimit },
} as const;

export const minRetransmitMs = 10;

/**
 * Validates options and limits, and fills in defaults. Throws an `OptionsError` that explains how to fix
 * invalid ones.
 */
export function parseOptions(given: unknown): BestEffortOptions {
  const options = parseNamedOptions('best-effort', optionSpecs, given, { limits });
  if (options.retransmitMs > 0 && options.retransmitMs < minRetransmitMs) {
    throw new OptionsError(
      `retransmitMs must be 0, or at least ${minRetransmitMs}, because no acknowledgement arrives sooner.`,
    );
  }
  return options;
}
