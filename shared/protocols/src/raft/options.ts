import {
  type ClientOptions,
  checkClientOptions,
  clientLimits,
  clientOptionSpecs,
} from '../common/client/index.js';
import {
  createDisabledRulesParser,
  type Limits,
  maxVoters,
  OptionsError,
  parseNamedOptions,
  type SafetyRule,
} from '../core/index.js';

const noOpPolicies = ['if-uncommitted', 'always', 'on-demand'] as const;

/** Raft's options. Durations are in milliseconds on the cluster's clock, which can be slowed or paused. */
export type RaftOptions = ClientOptions & {
  /**
   * Lower bound of the randomised election timeout (section 5.2). Equal bounds turn the randomisation off.
   */
  readonly electionTimeoutMinMs: number;
  /** Upper bound of the randomised election timeout. */
  readonly electionTimeoutMaxMs: number;
  /** Heartbeat interval. At most half of `electionTimeoutMinMs`. */
  readonly heartbeatMs: number;
  /**
   * In slow motion, makes the first voter of a new cluster time out at once, and staggers the followers' election
   * timeouts. At any speed, a candidate with an outdated configuration defers to a newer server.
   */
  readonly fastElections: boolean;
  /**
   * Enables PreVote: a node checks that it could win an election before increasing its term (dissertation
   * 9.6).
   */
  readonly preVote: boolean;
  /**
   * Makes a leader step down when no quorum responds (dissertation 6.2), and makes followers of an active
   * leader reject candidates (4.2.3).
   */
  readonly checkQuorum: boolean;
  /**
   * When a new leader appends a no-op: `if-uncommitted` if it has entries that it does not know to be committed
   * (section 5.4.2), `always` (section 8), or `on-demand` only once a read or a membership change needs one.
   */
  readonly leaderNoOp: (typeof noOpPolicies)[number];
  /** Entries applied between snapshots. Applying 16 MiB also triggers one. */
  readonly snapshotEveryEntries: number;
  /** Entries retained after a snapshot for lagging servers, up to 4 MiB. */
  readonly snapshotTrailingEntries: number;
  /**
   * The number of voters that elect a leader, commit an entry and confirm a read, or 0 for a majority. Half of the
   * voters or fewer is unsafe. With any size but 0, the voters cannot change.
   */
  readonly quorumSize: number;
  /**
   * A list of safety rules to switch off, for teaching. It is empty by default, and may contain
   * `election-restriction`, `commit-current-term-only`, `log-consistency-check`, `save-vote`,
   * `confirm-reads`, `joint-consensus`, `deduplication`.
   */
  readonly unsafeDisabledRules: readonly SafetyRule[];
} & Limits<typeof limits>;

export const switchableRules: readonly SafetyRule[] = [
  'election-restriction',
  'commit-current-term-only',
  'log-consistency-check',
  'save-vote',
  'confirm-reads',
  'joint-consensus',
  'deduplication',
];

/** The default value and valid range of each Raft option. */
export const optionSpecs = {
  // A vote takes two disk writes of up to 50 ms each, so a shorter timeout could prevent any election from
  // finishing.
  electionTimeoutMinMs: { defaultValue: 150, min: 100, max: 60_000 },
  electionTimeoutMaxMs: { defaultValue: 300, min: 10, max: 60_000 },
  heartbeatMs: { defaultValue: 50, min: 5, max: 30_000 },
  fastElections: false,
  preVote: false,
  checkQuorum: false,
  leaderNoOp: noOpPolicies,
  snapshotEveryEntries: { defaultValue: 4_096, min: 1, max: 1_000_000 },
  snapshotTrailingEntries: { defaultValue: 512, min: 0, max: 1_000_000 },
  ...clientOptionSpecs,
  quorumSize: { defaultValue: 0, min: 0, max: maxVoters },
  unsafeDisabledRules: createDisabledRulesParser(switchableRules),
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /**
   * How long the leader waits for an AppendEntries with new entries to carry its commit index to the
   * followers. After that, it sends the index in a separate message. 0 sends it immediately.
   */
  commitNoticeMs: { defaultValue: 5, min: 0, max: 10_000 },
  /** Maximum entries per AppendEntries. */
  entriesPerMessageMax: { defaultValue: 512, min: 1, max: 4_096 },
  /** Maximum payload bytes per message. */
  bytesPerMessageMax: { defaultValue: 128 * 1024, min: 1_024, max: 1024 * 1024 },
  /**
   * Maximum number of unacknowledged non-empty AppendEntries per follower. Further entries wait and are
   * batched.
   */
  inflightMessagesMax: { defaultValue: 4, min: 1, max: 256 },
  /** Maximum number of unacknowledged bytes per follower before the leader stops sending entries. */
  inflightBytesMax: { defaultValue: 1024 * 1024, min: 1_024, max: 64 * 1024 * 1024 },
  /**
   * How long the leader waits for a follower to confirm that it has installed a snapshot. After that, the
   * leader checks the follower's log position again.
   */
  snapshotInstallTimeoutMs: { defaultValue: 2_000, min: 10, max: 600_000 },
  /**
   * Maximum number of pending requests at the leader. Further requests get a `busy` response.
   * The minimum allows one request from each of about sixty clients. With less, some clients would starve.
   */
  pendingRequestsMax: { defaultValue: 4_096, min: 64, max: 65_536 },
  /**
   * Maximum number of uncommitted entries in the leader's log. Writes beyond this or the byte limit get a
   * `busy` response.
   */
  uncommittedEntriesMax: { defaultValue: 16_384, min: 64, max: 1_000_000 },
  /** Maximum total size of the leader's uncommitted entries. */
  uncommittedBytesMax: { defaultValue: 16 * 1024 * 1024, min: 1_024, max: 256 * 1024 * 1024 },
  /**
   * Maximum number of rounds that a new server may take to catch up before it becomes a voter (dissertation
   * 4.2.1).
   */
  catchUpRoundsMax: { defaultValue: 10, min: 1, max: 1_000 },
  /** Maximum total time for new servers to catch up. */
  catchUpTimeoutMs: { defaultValue: 30_000, min: 10, max: 3_600_000 },
  ...clientLimits,
} as const;

/** Validates Raft options and limits, and fills in defaults. Throws `OptionsError` if they are invalid. */
export function parseOptions(given: unknown): RaftOptions {
  const options = parseNamedOptions('Raft', optionSpecs, given, { limits });
  validateCombination(options);
  return options;
}

export const defaultOptions: RaftOptions = parseOptions({});

function validateCombination(options: RaftOptions): void {
  const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs } = options;
  if (electionTimeoutMinMs > electionTimeoutMaxMs) {
    throw new OptionsError('electionTimeoutMinMs must not be above electionTimeoutMaxMs.');
  }
  // A heartbeat is skipped after recent entries, so up to 1.5 intervals can pass without a message.
  if (2 * heartbeatMs > electionTimeoutMinMs) {
    throw new OptionsError(
      'heartbeatMs must be at most half of electionTimeoutMinMs, or a late heartbeat would trigger an election.',
    );
  }
  checkClientOptions(options);
}
