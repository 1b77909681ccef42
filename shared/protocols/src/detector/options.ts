import { type InstanceName, OptionsError, parseNamedOptions } from '../core/index.js';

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
   * 2004).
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
  /** Whether a closed link starts an indirect probe at once. If false, only silence leads to a suspicion. */
  readonly probesClosedLinks: boolean;
};

/** The default, minimum and maximum of each option. The simulator samples from these ranges. */
export const optionSpecs = {
  heartbeatMs: { defaultValue: 500, min: 20, max: 10_000 },
  windowSize: { defaultValue: 100, min: 2, max: 1_000 },
  deviationMinMs: { defaultValue: 100, min: 1, max: 10_000 },
  intervalMaxMs: { defaultValue: 3_000, min: 40, max: 60_000 },
  suspectPhiTenths: { defaultValue: 80, min: 5, max: 300 },
  probePhiTenths: { defaultValue: 10, min: 4, max: 300 },
  acceptablePauseMs: { defaultValue: 500, min: 0, max: 60_000 },
  helpers: { defaultValue: 3, min: 0, max: 16 },
  indirectTimeoutMs: { defaultValue: 300, min: 1, max: 10_000 },
  confirmAfterMs: { defaultValue: 5_000, min: 1, max: 60_000 },
  watchedMax: { defaultValue: 11, min: 1, max: 64 },
  rotateMs: { defaultValue: 30_000, min: 100, max: 600_000 },
  lambda: { defaultValue: 3, min: 1, max: 32 },
  updatesMax: { defaultValue: 8, min: 1, max: 32 },
  probesClosedLinks: true,
};

/**
 * Validates user-supplied options and fills in defaults, preferring the calling protocol's `ownDefaults`.
 * Throws an `OptionsError` that explains how to fix invalid options.
 */
export function parseDetectorOptions(
  given: unknown,
  ownDefaults: Partial<DetectorOptions> = {},
): DetectorOptions {
  const options = parseNamedOptions('The failure detector', optionSpecs, given, { defaults: ownDefaults });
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
