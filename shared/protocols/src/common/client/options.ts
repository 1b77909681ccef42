import { type Limits, OptionsError } from '../../core/index.js';

/**
 * The client's options, which are part of every leader-based protocol's options. Durations are in
 * milliseconds of cluster time, a clock that the user can slow down or pause.
 */
export type ClientOptions = {
  /** Request timeout, at least four times `retryMinMs`. */
  readonly requestTimeoutMs: number;
  /** Initial wait before a client retries a request. */
  readonly retryMinMs: number;
  /** Longest wait between retries. */
  readonly retryMaxMs: number;
  /**
   * Stops clients from combining commands, and servers from ordering a retry of a command that the current leader
   * is known to have ordered.
   */
  readonly oneEntryPerCommand: boolean;
} & Limits<typeof clientLimits>;

/**
 * The valid range of retry delays. Shorter ones would flood the cluster, and longer ones would miss
 * deadlines.
 */
const retryMs = { min: 20, max: 5_000 } as const;

/** The default value and valid range of each client option. */
export const clientOptionSpecs = {
  // Queueing at the leader can take over a second on slow links. With a shorter timeout, no request might
  // ever succeed.
  requestTimeoutMs: { defaultValue: 60_000, min: 5_000, max: 600_000 },
  retryMinMs: { defaultValue: 250, ...retryMs },
  retryMaxMs: { defaultValue: 2_000, ...retryMs },
  oneEntryPerCommand: true,
} as const;

/** Limits that only the simulator and tests change. */
export const clientLimits = {
  /** Maximum size of a command. */
  commandBytesMax: { defaultValue: 64 * 1024, min: 1_024, max: 256 * 1024 },
  /**
   * Maximum number of pending user requests per node. Further requests are refused as `busy`.
   * The maximum matches the runtime's own limit on pending requests.
   */
  clientRequestsMax: { defaultValue: 1_024, min: 1, max: 4_096 },
} as const;

/** A free cluster's retry delays. A command takes four or five messages of 25 ms in slow motion. */
export const shortRetries = { retryMinMs: 150, retryMaxMs: 300 } as const;

/**
 * Checks that the client's retry and timeout options are consistent. Throws `OptionsError` if they are not.
 */
export function checkClientOptions({ retryMinMs, retryMaxMs, requestTimeoutMs }: ClientOptions): void {
  if (retryMinMs > retryMaxMs) throw new OptionsError('retryMinMs must not be above retryMaxMs.');
  if (4 * retryMinMs > requestTimeoutMs) {
    throw new OptionsError(
      'requestTimeoutMs must be at least four times retryMinMs, so that a client can try other servers before it gives up.',
    );
  }
}
