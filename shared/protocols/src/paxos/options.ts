import {
  createDisabledRulesParser,
  type Limits,
  maxVoters,
  parseNamedOptions,
  type SafetyRule,
} from '../core/index.js';

/**
 * Upper bound on the configurable size of a value (`valueBytesMax`). It is well below the maximum size of a
 * network message.
 */
export const maxValueBytesLimit = 64 * 1024;

/**
 * The options of single-decree Paxos. Durations are in milliseconds of cluster time, a clock that the user
 * can slow down or pause.
 */
export type PaxosOptions = {
  /**
   * Number of voters that only propose. The rest, at least one, only accept. With 0, every voter does both.
   */
  readonly proposers: number;
  /** How long a proposer waits before resending to an acceptor that has not responded. */
  readonly retryMs: number;
  /**
   * Maximum random delay before a pre-empted proposer starts its next ballot. It doubles with each
   * pre-emption. With 0, two proposers can pre-empt each other for ever.
   */
  readonly backoffMs: number;
  /**
   * How long a learner waits before asking for the chosen value, randomised up to twice this value. It waits
   * ten times as long if it has seen no acceptance.
   */
  readonly askMs: number;
  /** When a request fails with `timeout`. Its value may still be chosen. */
  readonly requestTimeoutMs: number;
  /** The number of promises that a proposer needs, or 0 for a majority of the acceptors. */
  readonly phase1QuorumSize: number;
  /**
   * The number of acceptances that choose a value, or 0 for a majority of the acceptors. Paxos is safe if the two
   * sizes add up to more than the number of acceptors.
   */
  readonly phase2QuorumSize: number;
  /**
   * A list of safety rules to switch off, for teaching. It is empty by default, and may contain
   * `adopt-accepted-value`, `keep-promise`, `save-promises`.
   */
  readonly unsafeDisabledRules: readonly SafetyRule[];
} & Limits<typeof limits>;

export const switchableRules: readonly SafetyRule[] = [
  'adopt-accepted-value',
  'keep-promise',
  'save-promises',
];

export const optionSpecs = {
  proposers: { defaultValue: 0, min: 0, max: 8 },
  retryMs: { defaultValue: 300, min: 20, max: 5_000 },
  backoffMs: { defaultValue: 100, min: 0, max: 1_000 },
  askMs: { defaultValue: 400, min: 20, max: 2_000 },
  requestTimeoutMs: { defaultValue: 60_000, min: 1_000, max: 600_000 },
  phase1QuorumSize: { defaultValue: 0, min: 0, max: maxVoters },
  phase2QuorumSize: { defaultValue: 0, min: 0, max: maxVoters },
  unsafeDisabledRules: createDisabledRulesParser(switchableRules),
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /** Larger values are refused as `too-large`. */
  valueBytesMax: { defaultValue: 16 * 1024, min: 1_024, max: maxValueBytesLimit },
} as const;

/** Validates Paxos options and limits, and fills in defaults. Throws `OptionsError` if they are invalid. */
export function parseOptions(given: unknown): PaxosOptions {
  return parseNamedOptions('paxos', optionSpecs, given, { limits });
}
