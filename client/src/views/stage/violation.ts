import type { RuleVerdict } from '@quorate/shared/check';
import type { Safety } from '../../api/types.js';
import type { Screen } from '../screen.js';
import { safetyShown } from './safety-shown.js';

/**
 * A violated invariant whose reports show that nodes have decided differently. Nothing later in the run can
 * undo it.
 */
export type Violation = { readonly rule: RuleVerdict; readonly safety: Safety };

/** Returns the agreement violation that had occurred by the displayed time, or null. */
export function violationOf(screen: Screen): Violation | null {
  const safety = safetyShown(screen);
  const violated = safety?.rules.filter((rule) => rule.verdict === 'broken' && isAgreement(rule)) ?? [];
  // Conflicting prepared certificates identify the requests. The other invariants only compare digests of
  // state.
  const rule = violated.find(({ kind }) => kind === 'prepared') ?? violated[0];
  return safety === null || rule === undefined ? null : { rule, safety };
}

function isAgreement({ kind, breaks }: RuleVerdict): boolean {
  // With a subject, the invariant is about one Paxos ballot and not about the chosen value.
  if (kind === 'one-value') return breaks[0]?.subject === '';
  return kind === 'applied' || kind === 'prepared' || kind === 'same-content';
}
