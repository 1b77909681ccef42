/** The safety rules that a run can switch off, in order to show the violation that each one prevents. */
export const safetyRules = [
  'election-restriction',
  'commit-current-term-only',
  'log-consistency-check',
  'joint-consensus',
  'deduplication',
  'adopt-accepted-value',
  'keep-promise',
  'reject-older-epochs',
  'most-recent-history',
  'save-vote',
  'confirm-reads',
  'save-promises',
  'commit-phase',
  'check-new-view',
] as const;
export type SafetyRule = (typeof safetyRules)[number];

/** The options that set the size of a quorum. Their value 0 stands for the standard size. */
export const quorumOptions = ['quorumSize', 'phase1QuorumSize', 'phase2QuorumSize'] as const;
export type QuorumOption = (typeof quorumOptions)[number];

type StateWithRules = {
  readonly options: { readonly unsafeDisabledRules: readonly SafetyRule[] } & {
    readonly [Option in QuorumOption]?: number;
  };
};

export function isRuleDisabled({ options }: StateWithRules, rule: SafetyRule): boolean {
  return options.unsafeDisabledRules.includes(rule);
}

/**
 * Returns whether any rule is switched off or any quorum resized. The process must then not assert what the rules
 * guarantee.
 */
export function hasDisabledRules({ options }: StateWithRules): boolean {
  return options.unsafeDisabledRules.length > 0 || quorumOptions.some((option) => options[option]);
}

/** Returns the rules that a run's options switch off. The options may be those of any protocol. */
export function listDisabledRules(options: unknown): readonly SafetyRule[] {
  const given: unknown = Object(options).unsafeDisabledRules;
  return Array.isArray(given) ? safetyRules.filter((rule) => given.includes(rule)) : [];
}
