import {
  type ClientOptions,
  checkClientOptions,
  clientLimits,
  clientOptionSpecs,
} from '../common/client/index.js';
import {
  createDisabledRulesParser,
  type Limits,
  maxQuotaMembers,
  OptionsError,
  parseNamedOptions,
  type SafetyRule,
} from '../core/index.js';
import {
  maxBatchRequests,
  maxReplicas,
  maxRequestsPerClient,
  maxTrackedClients,
  maxWatermarkWindow,
} from './messages.js';

/** PBFT's options. Durations are in milliseconds on the cluster's clock, which can be slowed or paused. */
export type PbftOptions = ClientOptions & {
  /** Maximum number of requests in one batch. */
  readonly requestsPerBatchMax: number;
  /**
   * Maximum number of batches that the primary may have proposed but not executed. Later requests wait and
   * are batched together.
   */
  readonly pipelineMax: number;
  /** Number of sequence numbers between checkpoints (section 4.3). */
  readonly checkpointInterval: number;
  /**
   * Distance between the low and high watermarks. It must be a multiple of `checkpointInterval` and at least
   * twice as large.
   */
  readonly window: number;
  /**
   * How long a backup waits for a request to be executed, or for a NEW-VIEW, before it starts a view change
   * (section 4.4).
   */
  readonly viewTimeoutMs: number;
  /** Upper limit for the view timeout, which doubles after each failed view. */
  readonly viewTimeoutMaxMs: number;
  /** Shortens the waits in slow motion, for a person who is watching. See "Slow motion" in the README. */
  readonly fastViewChanges: boolean;
  /**
   * Interval at which a replica that is making no progress asks the others to retransmit the messages it
   * lacks.
   */
  readonly statusMs: number;
  /** Writes the digest of each pending request to the trace. A script that deals a contested slot needs it. */
  readonly traceRequests: boolean;
  /**
   * The number of replicas that prepare, commit, change the view and make a checkpoint stable, or 0 for the standard
   * size, which is 2f + 1 of 3f + 1. A size q is safe for n replicas if 2q − n > f.
   */
  readonly quorumSize: number;
  /**
   * A list of safety rules to switch off, for teaching. It is empty by default, and may contain `commit-phase`,
   * `check-new-view`.
   */
  readonly unsafeDisabledRules: readonly SafetyRule[];
} & Limits<typeof limits>;

/** The timeouts of `fastViewChanges`. In slow motion, a message takes 25 ms. */
export const slowMotionTimeoutsMs = {
  /** A correct primary's PRE-PREPARE reaches the backups first, so they need not forward the request. */
  multicast: 50,
  /** A forwarded request is executed after four message delays. The rest is a margin for the real network. */
  view: 160,
  /** Longer than a phase, so that a replica that makes progress never asks for retransmissions. */
  status: 40,
} as const;

export const switchableRules: readonly SafetyRule[] = ['commit-phase', 'check-new-view'];

export const optionSpecs = {
  requestsPerBatchMax: { defaultValue: 1, min: 1, max: maxBatchRequests },
  pipelineMax: { defaultValue: 8, min: 1, max: maxWatermarkWindow },
  // The paper uses 100 or more. Students submit few commands and should still see a checkpoint.
  checkpointInterval: { defaultValue: 16, min: 1, max: maxWatermarkWindow / 2 },
  window: { defaultValue: 64, min: 2, max: maxWatermarkWindow },
  viewTimeoutMs: { defaultValue: 1_000, min: 50, max: 60_000 },
  viewTimeoutMaxMs: { defaultValue: 16_000, min: 50, max: 600_000 },
  fastViewChanges: false,
  statusMs: { defaultValue: 150, min: 20, max: 5_000 },
  traceRequests: false,
  ...clientOptionSpecs,
  // A PBFT client retransmits to all replicas, which costs more than retrying a single server.
  retryMinMs: { ...clientOptionSpecs.retryMinMs, defaultValue: 300 },
  retryMaxMs: { ...clientOptionSpecs.retryMaxMs, defaultValue: 4_000 },
  quorumSize: { defaultValue: 0, min: 0, max: maxReplicas },
  unsafeDisabledRules: createDisabledRulesParser(switchableRules),
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /** Maximum size of a batch. A larger request forms its own batch. */
  bytesPerBatchMax: { defaultValue: 256 * 1024, min: 1_024, max: 512 * 1024 },
  /** How long to wait for one replica's state transfer before asking the next replica. */
  fetchMs: { defaultValue: 2_000, min: 100, max: 10_000 },
  /**
   * Maximum number of unexecuted requests that a replica keeps. Further requests are dropped, and their
   * clients must retransmit.
   */
  // The minimum covers the quotas of sixteen clients, so that a flooding client leaves capacity for others.
  pendingRequestsMax: {
    defaultValue: maxQuotaMembers * maxRequestsPerClient,
    min: 16 * maxRequestsPerClient,
    max: maxTrackedClients * maxRequestsPerClient,
  },
  ...clientLimits,
} as const;

/**
 * Validates options and limits, and fills in defaults. Throws an `OptionsError` that explains how to fix
 * invalid ones.
 */
export function parseOptions(given: unknown): PbftOptions {
  const options = parseNamedOptions('PBFT', optionSpecs, given, { limits });
  const { checkpointInterval, window, viewTimeoutMs, viewTimeoutMaxMs, statusMs } = options;
  if (window % checkpointInterval !== 0 || window < 2 * checkpointInterval) {
    throw new OptionsError(
      'window must be a multiple of checkpointInterval and at least twice as large. Otherwise no request can be ordered while a checkpoint becomes stable.',
    );
  }
  if (viewTimeoutMs > viewTimeoutMaxMs) {
    throw new OptionsError('viewTimeoutMs must not be above viewTimeoutMaxMs.');
  }
  if (4 * statusMs > viewTimeoutMaxMs) {
    throw new OptionsError(
      'viewTimeoutMaxMs must be at least four times statusMs, so that a view lasts long enough for lost messages to be retransmitted.',
    );
  }
  checkClientOptions(options);
  return options;
}

export const defaultOptions: PbftOptions = parseOptions({});
