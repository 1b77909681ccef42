import { type InstanceName, OptionsError } from '../core/index.js';

/** The conventional instance name for the failure detector. The detector itself does not depend on it. */
export const detectorInstanceName: InstanceName = 'detector';

/**
 * Options of the failure detector. Durations are in milliseconds on the cluster's clock, which can be slowed
 * or paused.
 */
export type DetectorOptions = {
  /** Interval between pings to each watched node. The node's ACKs serve as its heartbeats. */
  readonly heartbeatMs: number;
  /**
   * Number of heartbeat intervals kept for each watched node (the sampling window in Hayashibara et al.,
   * section 5.1).
   */
  readonly windowSize: number;
  /**
   * Lower limit on the standard deviation of heartbeat intervals. Without it, a perfectly regular node would
   * be suspected at its first slight delay.
   */
  readonly deviationMinMs: number;
  /** Upper limit on a sampled interval, so that one long silence does not delay the detection of the next. */
  readonly intervalMaxMs: number;
  /** The φ threshold at which a silent node is suspected, in tenths. */
  readonly suspectPhiTenths: number;
  /** The φ threshold at which a silent node is probed indirectly, in tenths. */
  readonly probePhiTenths: number;
  /**
   * Extra silence tolerated beyond the φ threshold before a node is suspected, for example for garbage
   * collection.
   */
  readonly acceptablePauseMs: number;
  /**
   * Number of other nodes that are asked to ping a silent node in each round of indirect probes (k in SWIM
   * section 3.1).
   */
  readonly helpers: number;
  /** How long to wait for indirect probes before a silent node may be suspected. */
  readonly indirectTimeoutMs: number;
  /** How long a suspicion can be refuted before it is confirmed (SWIM section 4.2). */
  readonly confirmAfterMs: number;
  /** Maximum number of nodes that each node watches. In a smaller cluster, every node watches all others. */
  readonly watchedMax: number;
  /**
   * If not all nodes are watched, the interval at which one watched node is replaced by another (SWIM section
   * 4.3).
   */
  readonly rotateMs: number;
  /** SWIM's λ: each update is piggybacked on at most λ ln(n + 1) messages (section 4.1). */
  readonly lambda: number;
  /** Maximum number of updates piggybacked on one message. */
  readonly updatesMax: number;
};

type Name = keyof DetectorOptions;

/** The default, minimum and maximum of each option. The simulator samples from these ranges. */
export const detectorOptionRanges: {
  readonly [name in Name]: readonly [defaultValue: number, min: number, max: number];
} = {
  heartbeatMs: [500, 20, 10_000],
  windowSize: [100, 2, 1_000],
  deviationMinMs: [100, 1, 10_000],
  intervalMaxMs: [3_000, 40, 60_000],
  suspectPhiTenths: [80, 5, 300],
  probePhiTenths: [10, 4, 300],
  acceptablePauseMs: [500, 0, 60_000],
  helpers: [3, 0, 16],
  indirectTimeoutMs: [300, 1, 10_000],
  confirmAfterMs: [5_000, 1, 60_000],
  watchedMax: [11, 1, 64],
  rotateMs: [30_000, 100, 600_000],
  lambda: [3, 1, 32],
  updatesMax: [8, 1, 32],
};

/**
 * Validates user-supplied options and fills in defaults, preferring the calling protocol's `ownDefaults`.
 * Throws an `OptionsError` that explains how to fix invalid options.
 */
export function parseDetectorOptions(
  given: unknown,
  ownDefaults: Partial<DetectorOptions> = {},
): DetectorOptions {
  const fields = asRecord(given);
  for (const name of Object.keys(fields)) {
    if (Object.hasOwn(detectorOptionRanges, name)) continue;
    throw new OptionsError(
      `The failure detector has no option "${name}": use ${Object.keys(detectorOptionRanges).join(', ')}.`,
    );
  }
  const own: { readonly [name: string]: number | undefined } = ownDefaults;
  const entries = Object.entries(detectorOptionRanges).map(([name, [defaultValue, min, max]]) => {
    const value = fields[name] ?? own[name] ?? defaultValue;
    if (typeof value !== 'number' || !Number.isInteger(value) || value < min || value > max) {
      throw new OptionsError(`${name} must be a whole number from ${min} to ${max}.`);
    }
    return [name, value] as const;
  });
  const options = Object.fromEntries(entries) as { readonly [name in Name]: number };
  checkConsistency(options);
  return options;
}

function checkConsistency({
  heartbeatMs,
  intervalMaxMs,
  probePhiTenths,
  suspectPhiTenths,
}: DetectorOptions): void {
  if (intervalMaxMs < 2 * heartbeatMs) {
    throw new OptionsError(
      'intervalMaxMs must be at least twice heartbeatMs, or a lost heartbeat would not be seen.',
    );
  }
  if (probePhiTenths > suspectPhiTenths) {
    throw new OptionsError(
      'probePhiTenths must not be above suspectPhiTenths, because a node is probed indirectly before it is suspected.',
    );
  }
}

function asRecord(given: unknown): { readonly [name: string]: unknown } {
  if (given === undefined || given === null) return {};
  if (typeof given !== 'object' || Array.isArray(given)) {
    throw new OptionsError('Options must be an object such as {"heartbeatMs": 500}.');
  }
  return given as { readonly [name: string]: unknown };
}
