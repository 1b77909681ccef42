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

/** Hard limit on the number of transactions in one message. */
export const maxTransactionsPerMessage = 4_096;

/**
 * ZAB's options, with ZooKeeper's names where they exist. Durations are in milliseconds on the cluster's
 * clock, which can be slowed or paused.
 */
export type ZabOptions = ClientOptions & {
  /** The leader's ping interval, and the unit of `syncLimit` and `initLimit`. */
  readonly tickMs: number;
  /**
   * Number of ticks without a message from the leader, or from a quorum, after which a server starts a new
   * election.
   */
  readonly syncLimit: number;
  /**
   * The timeout, in ticks, that applies instead of `syncLimit` during synchronization, when followers may
   * have a lot of data to receive.
   */
  readonly initLimit: number;
  /**
   * Makes the first voter the prospective leader of epoch 1, and ends a later election as soon as a server knows the
   * histories of all connected voters.
   */
  readonly fastElections: boolean;
  /** Transactions applied between snapshots. Applying 16 MiB also triggers one. */
  readonly snapshotEveryTransactions: number;
  /** Transactions retained after a snapshot for lagging servers, up to 4 MiB. */
  readonly snapshotTrailingTransactions: number;
  /**
   * A list of safety rules to switch off, for teaching. It is empty by default, and may contain
   * `reject-older-epochs`, `most-recent-history`, `deduplication`.
   */
  readonly unsafeDisabledRules: readonly SafetyRule[];
} & Limits<typeof limits>;

/**
 * The default value and valid range of each ZAB option. The minimum `syncLimit` of four ticks allows for lost
 * pings, a disk write and a round trip.
 */
export const switchableRules: readonly SafetyRule[] = [
  'reject-older-epochs',
  'most-recent-history',
  'deduplication',
];

export const optionSpecs = {
  tickMs: { defaultValue: 50, min: 20, max: 250 },
  syncLimit: { defaultValue: 8, min: 4, max: 20 },
  initLimit: { defaultValue: 40, min: 4, max: 100 },
  fastElections: false,
  snapshotEveryTransactions: { defaultValue: 4_096, min: 1, max: 1_000_000 },
  snapshotTrailingTransactions: { defaultValue: 512, min: 0, max: 1_000_000 },
  ...clientOptionSpecs,
  unsafeDisabledRules: createDisabledRulesParser(switchableRules),
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /** Maximum transactions per message. */
  transactionsPerMessageMax: { defaultValue: 512, min: 1, max: maxTransactionsPerMessage },
  /** Maximum payload bytes per message. */
  bytesPerMessageMax: { defaultValue: 128 * 1024, min: 1_024, max: 1024 * 1024 },
  /** Maximum number of unacknowledged PROPOSE messages per follower. */
  inflightMessagesMax: { defaultValue: 8, min: 1, max: 256 },
  /**
   * Maximum number of pending requests at the leader. Requests beyond this, or beyond `outstandingMax`
   * uncommitted transactions, get a `busy` response.
   */
  // The minimum allows one request from each of about sixty clients. With less, some clients would starve.
  pendingRequestsMax: { defaultValue: 4_096, min: 64, max: 65_536 },
  /** Maximum uncommitted transactions at the leader. */
  outstandingMax: { defaultValue: 16_384, min: 64, max: 1_000_000 },
  ...clientLimits,
} as const;

/** Validates ZAB options and limits, and fills in defaults. Throws `OptionsError` if they are invalid. */
export function parseOptions(given: unknown): ZabOptions {
  const options = parseNamedOptions('zab', optionSpecs, given, { limits });
  const { syncLimit, initLimit } = options;
  if (syncLimit > initLimit) throw new OptionsError('syncLimit must not be above initLimit.');
  checkClientOptions(options);
  return options;
}
