import type { InvariantVerdict } from '@quorate/shared/check';
import type { SafetyReport } from '../../api/types.js';

/** Returns the violated invariants that show that nodes have decided different values. */
export function listAgreementViolations(report: SafetyReport | null): readonly InvariantVerdict[] {
  return report?.invariants.filter((each) => each.verdict === 'violated' && isAgreement(each)) ?? [];
}

function isAgreement({ kind, violations }: InvariantVerdict): boolean {
  // With a subject, the invariant is about one ballot and not about the chosen value.
  if (kind === 'one-value') return violations[0]?.subject === '';
  return kind === 'applied' || kind === 'prepared' || kind === 'same-content' || kind === 'output-safety';
}
