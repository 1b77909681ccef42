import {
  type ClientOptions,
  checkClientOptions,
  clientLimits,
  clientOptionSpecs,
} from '../common/client/index.js';
import {
  createDisabledRulesParser,
  type Limits,
  OptionsError,
  parseNamedOptions,
  type SafetyRule,
} from '../core/index.js';

/** Hard limit on the number of values in one message. */
export const maxValuesPerMessage = 4_096;

/**
 * The options of Multi-Paxos. Durations are in milliseconds of cluster time, a clock that the user can slow
 * down or pause.
 */
export type MultiPaxosOptions = ClientOptions & {
  /** Lower bound of the random time that a server waits for a leader's message before it starts a ballot. */
  readonly electionTimeoutMinMs: number;
  /** Upper bound of the random election timeout. */
  readonly electionTimeoutMaxMs: number;
  /** Heartbeat interval. At most half of `electionTimeoutMinMs`. */
  readonly heartbeatMs: number;
  /**
   * In slow motion, makes the first voter of a new cluster time out at once, and staggers the followers' election
   * timeouts.
   */
  readonly fastElections: boolean;
  /** Lets the leader serve reads locally while it holds a lease from a majority. */
  readonly leaseReads: boolean;
  /**
   * Maximum assumed difference between two nodes' clock rates, in per cent. Greater drift can cause stale
   * lease reads.
   */
  readonly clockDriftPercent: number;
  /** Slots applied between snapshots. Applying 16 MiB also triggers one. */
  readonly snapshotEverySlots: number;
  /** Slots retained after a snapshot for lagging servers, up to 4 MiB. */
  readonly snapshotTrailingSlots: number;
  /**
   * A list of safety rules to switch off, for teaching. It is empty by default, and may contain
   * `deduplication`.
   */
  readonly unsafeDisabledRules: readonly SafetyRule[];
} & Limits<typeof limits>;

export const switchableRules: readonly SafetyRule[] = ['deduplication'];

export const optionSpecs = {
  electionTimeoutMinMs: { defaultValue: 150, min: 100, max: 60_000 },
  electionTimeoutMaxMs: { defaultValue: 300, min: 100, max: 60_000 },
  heartbeatMs: { defaultValue: 50, min: 5, max: 30_000 },
  fastElections: false,
  leaseReads: true,
  clockDriftPercent: { defaultValue: 10, min: 0, max: 1_000 },
  snapshotEverySlots: { defaultValue: 4_096, min: 1, max: 1_000_000 },
  snapshotTrailingSlots: { defaultValue: 512, min: 0, max: 1_000_000 },
  ...clientOptionSpecs,
  unsafeDisabledRules: createDisabledRulesParser(switchableRules),
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /**
   * Maximum number of slots in which a leader may have proposals outstanding, counted from the first unchosen
   * slot.
   */
  window: { defaultValue: 1_024, min: 1, max: 4_096 },
  /** Maximum values per message. */
  valuesPerMessageMax: { defaultValue: 512, min: 1, max: maxValuesPerMessage },
  /** Maximum payload bytes per message. */
  bytesPerMessageMax: { defaultValue: 128 * 1024, min: 1_024, max: 512 * 1024 },
  /** Maximum number of pending requests at the leader. Further requests get a `busy` response. */
  pendingRequestsMax: { defaultValue: 4_096, min: 64, max: 65_536 },
  ...clientLimits,
} as const;

/**
 * Validates Multi-Paxos options and limits, and fills in defaults. Throws `OptionsError` if they are
 * invalid.
 */
export function parseOptions(given: unknown): MultiPaxosOptions {
  const options = parseNamedOptions('Multi-Paxos', optionSpecs, given, { limits });
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max, heartbeatMs } = options;
  if (min > max) throw new OptionsError('electionTimeoutMinMs must not be above electionTimeoutMaxMs.');
  if (2 * heartbeatMs > min)
    throw new OptionsError('electionTimeoutMinMs must be at least twice heartbeatMs.');
  checkClientOptions(options);
  return options;
}
