import type { InvariantVerdict } from '@quorate/shared/check';
import type { SafetyReport } from '../../api/types.js';
import type { Screen } from '../screen.js';
import { displayedSafety } from './displayed-safety.js';

/**
 * A violated invariant whose reports show that nodes have decided differently. Nothing later in the run can
 * undo it.
 */
export type AgreementViolation = { readonly rule: InvariantVerdict; readonly safety: SafetyReport };

/** Returns the agreement violation that had occurred by the displayed time, or null. */
export function agreementViolationOf(screen: Screen): AgreementViolation | null {
  const safety = displayedSafety(screen);
  const violated = safety?.rules.filter((rule) => rule.verdict === 'broken' && isAgreement(rule)) ?? [];
  // Conflicting prepared certificates identify the requests. The other invariants only compare digests of
  // state.
  const rule = violated.find(({ kind }) => kind === 'prepared') ?? violated[0];
  return safety === null || rule === undefined ? null : { rule, safety };
}

function isAgreement({ kind, breaks }: InvariantVerdict): boolean {
  // With a subject, the invariant is about one Paxos ballot and not about the chosen value.
  if (kind === 'one-value') return breaks[0]?.subject === '';
  return kind === 'applied' || kind === 'prepared' || kind === 'same-content';
}
