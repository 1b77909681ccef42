import type { InvariantVerdict } from '@quorate/shared/check';
import type { SafetyReport } from '../../../api/types.js';
import type { Stores } from '../../../stores/index.js';
import { getDisplayedSafetyReport } from './displayed-safety.js';

/**
 * An invariant violation in which nodes have decided different values. Nothing later in the run can undo it.
 */
export type AgreementViolation = { readonly invariant: InvariantVerdict; readonly safety: SafetyReport };

/** Returns the agreement violation that had occurred by the displayed time, or null. */
export function findAgreementViolation(stores: Stores<'cluster' | 'viewStore'>): AgreementViolation | null {
  const safety = getDisplayedSafetyReport(stores);
  const violated =
    safety?.invariants.filter((invariant) => invariant.verdict === 'violated' && isAgreement(invariant)) ??
    [];
  // Conflicting prepared certificates identify the requests. The other invariants only compare digests of
  // state.
  const invariant = violated.find(({ kind }) => kind === 'prepared') ?? violated[0];
  return safety === null || invariant === undefined ? null : { invariant, safety };
}

function isAgreement({ kind, violations }: InvariantVerdict): boolean {
  // With a subject, the invariant is about one ballot and not about the chosen value.
  if (kind === 'one-value') return violations[0]?.subject === '';
  return kind === 'applied' || kind === 'prepared' || kind === 'same-content';
}
