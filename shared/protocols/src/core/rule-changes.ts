import { type AnyProtocolManifest, OptionsError } from './protocol.js';
import { byzantineQuorumSize, majority } from './quorum.js';
import { listDisabledRules, type QuorumOption, quorumOptions, type SafetyRule } from './safety-rules.js';

/** Quorum sizes by the name of their option. A size that is absent or 0 is the standard one. */
export type QuorumSizes = { readonly [Option in QuorumOption]?: number };

/** How a run differs from its protocol as published. */
export type RuleChanges = {
  readonly disabledRules: readonly SafetyRule[];
  readonly quorumSizes: QuorumSizes;
};

export const noRuleChanges: RuleChanges = { disabledRules: [], quorumSizes: {} };

/** Returns the changes that a run's options make. The options may be those of any protocol. */
export function readRuleChanges(options: unknown): RuleChanges {
  const quorumSizes: { [Option in QuorumOption]?: number } = {};
  for (const option of quorumOptions) {
    const size: unknown = Object(options)[option];
    if (typeof size === 'number' && size > 0) quorumSizes[option] = size;
  }
  return { disabledRules: listDisabledRules(options), quorumSizes };
}

/** Returns the options that make these changes, and none for what is unchanged. The inverse of `readRuleChanges`. */
export function toRuleOptions({
  disabledRules,
  quorumSizes,
}: RuleChanges): QuorumSizes & { readonly unsafeDisabledRules?: readonly SafetyRule[] } {
  return {
    ...(disabledRules.length > 0 && { unsafeDisabledRules: disabledRules }),
    ...readRuleChanges(quorumSizes).quorumSizes,
  };
}

/** Returns whether a run's options set the size of a quorum. */
export function hasChangedQuorum(options: unknown): boolean {
  return Object.keys(readRuleChanges(options).quorumSizes).length > 0;
}

/** Returns whether a run's voters can change. A quorum size is chosen for one number of voters, so it fixes them. */
export function allowsReconfiguration(
  manifest: Pick<AnyProtocolManifest, 'voters'> | null | undefined,
  options: unknown,
): boolean {
  return manifest?.voters.canChange === true && !hasChangedQuorum(options);
}

type Manifest = Pick<AnyProtocolManifest, 'changeable' | 'faultModel'>;

/** Returns the rules that a protocol lets a run switch off, and the quorums whose size it lets a run set. */
export function getChangeableRules(manifest: Pick<Manifest, 'changeable'> | null | undefined): {
  readonly rules: readonly SafetyRule[];
  readonly quorums: readonly QuorumOption[];
} {
  return { rules: manifest?.changeable?.rules ?? [], quorums: manifest?.changeable?.quorums ?? [] };
}

export type QuorumVerdict = {
  /** One for each size that the protocol lets a run set, in the order of its phases. */
  readonly quorums: readonly {
    readonly option: QuorumOption;
    readonly standard: number;
    readonly size: number;
  }[];
  /** The largest quorum: the number of nodes that must be up and connected for the protocol to make progress. */
  readonly needed: number;
  /** The fewest nodes that two quorums share: 2q − n, or q1 + q2 − n under Paxos, and never below 0. */
  readonly overlap: number;
  /** The number of Byzantine nodes that the protocol tolerates, or null if it tolerates only crashes. */
  readonly f: number | null;
  /** Whether two quorums always share a correct node. */
  readonly isSafe: boolean;
  /** The number of crashes after which the remaining nodes still form every quorum. */
  readonly crashesTolerated: number;
};

/** Judges quorum sizes for `n` nodes. Under Paxos, `n` counts the acceptors: see `countQuorumMembers`. */
export function judgeQuorums(manifest: Manifest, n: number, quorumSizes: QuorumSizes): QuorumVerdict {
  const f = manifest.faultModel.maxByzantineNodes?.(n) ?? null;
  const standard = f === null ? majority(n) : byzantineQuorumSize(n);
  const quorums = getChangeableRules(manifest).quorums.map((option) => ({
    option,
    standard,
    size: quorumSizes[option] || standard,
  }));
  const [first = standard, second = first] = quorums.map(({ size }) => size);
  const needed = Math.max(first, second);
  const overlap = Math.max(0, first + second - n);
  return {
    quorums,
    needed,
    overlap,
    f,
    isSafe: overlap > (f ?? 0),
    crashesTolerated: Math.max(0, n - needed),
  };
}

/** Returns how many of a run's voters count towards its quorums. The options may be partial. */
export function countQuorumMembers(manifest: Manifest, voters: number, options: unknown): number {
  return manifest.changeable?.countQuorumMembers?.(voters, options) ?? voters;
}

/** Throws `OptionsError` if the options set a quorum that this many voters can never form. */
export function checkQuorumSizes(manifest: Manifest, voters: number, options: unknown): void {
  const n = countQuorumMembers(manifest, voters, options);
  for (const [option, size] of Object.entries(readRuleChanges(options).quorumSizes))
    if (size > n)
      throw new OptionsError(
        `${option} is ${size}, but only ${n} nodes count towards a quorum. Use 1 to ${n}.`,
      );
}
