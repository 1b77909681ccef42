import type { RuleVerdict } from '@quorate/shared/check';
import type { Safety } from '../../api/types.js';
import { localAt, type ViewClock } from './clock.js';

/** Tolerance for comparing event times, which are rounded to a fraction of a millisecond. */
const roundedMs = 1;

/**
 * Returns the status of the invariants as of a time on this tab's clock. An invariant counts as violated once
 * two conflicting reports have occurred.
 */
export function safetyBy(safety: Safety, clock: ViewClock, localMs: number): Safety {
  return { ...safety, rules: safety.rules.map((rule) => ruleBy(rule, clock, localMs)) };
}

function ruleBy(rule: RuleVerdict, clock: ViewClock, localMs: number): RuleVerdict {
  if (rule.verdict !== 'broken') return rule;
  const breaks = rule.breaks.filter(({ sides }) => {
    const then = sides.filter(({ event }) => localAt(clock, event.node, event.wallMs) <= localMs + roundedMs);
    return then.length > 1;
  });
  if (breaks.length === rule.breaks.length) return rule;
  return { ...rule, breaks, count: breaks.length, verdict: breaks.length > 0 ? 'broken' : 'holds' };
}
