import type { TraceViolation } from '@quorate/shared/check';
import { getOwn } from '@quorate/shared/core';
import { toleratesByzantine } from '../../../cluster/cluster.js';
import { getProposalCommands } from '../../../model/narration/proposals.js';
import { describeInvariant, type InvariantText } from '../../../protocols/common/invariant-text.js';
import { describeProblem } from '../../../protocols/custom/problem.js';
import type { Stores } from '../../../stores/index.js';
import type { Roster } from '../../../stores/roster.js';
import { quoteUserText } from '../../../ui/redaction/redact.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import { getRunProtocolText } from '../../run-protocol.js';
import { findAgreementViolation } from './displayed-safety.js';
import { describeFirstConflict } from './InvariantsPanel.js';
import { safetyText } from './text.js';

/**
 * Returns the headline for an agreement violation: what conflicts, and which nodes are known to be Byzantine.
 * Null without a violation.
 */
export function describeViolation(
  stores: Stores<'cluster' | 'viewStore' | 'roster'>,
): { readonly text: string; readonly why: string } | null {
  const violation = findAgreementViolation(stores);
  if (violation === null) return null;
  const text = safetyText.value.violation;
  const { invariant, safety } = violation;
  const descriptions =
    invariant.kind === 'prepared'
      ? invariant.violations.flatMap((each) => describeConflict(stores, each) ?? [])
      : [];
  const conflict = descriptions[0] ?? describeFirstConflict(invariant, stores);
  const problem = invariant.violations[0]?.problem;
  if (problem !== undefined) return { text: describeProblem(problem, []).text, why: conflict };
  if (safety.excluded.length === 0) return { text: text.title, why: conflict };
  const byzantine = namesOf(stores.roster, safety.excluded);
  const { voters } = stores.cluster.status.value;
  const limit = toleratesByzantine(stores.cluster)
    ? text.limit(safety.byzantineTolerated)
    : text.crashesOnly(getRunProtocolText(stores.cluster).name);
  return { text: text.title, why: `${conflict} ${text.byzantine(byzantine, voters.length)} ${limit}` };
}

/** Returns a sentence that says what has happened when an invariant is violated. */
export function summarizeViolation(
  table: { readonly [code: string]: InvariantText },
  violated: { readonly invariant: string; readonly description: string },
): string {
  const text = safetyText.value;
  return (
    getOwn(text.violations, violated.invariant) ?? text.isViolated(describeInvariant(table, violated).name)
  );
}

/** Names the commands on both sides of a conflict. Returns null if the trace no longer has them. */
function describeConflict(
  { viewStore, roster }: Stores<'viewStore' | 'roster'>,
  { subject, sides }: TraceViolation,
): string | null {
  const [view = 0, sequence = 0] = subject.split(' ').map(Number);
  const { proposals } = viewStore.panels.value.narration;
  const [first, second] = sides
    .flatMap(({ nodes, value }) => {
      const commands = getProposalCommands(proposals, view, sequence, value);
      return commands === null
        ? []
        : [{ nodes: namesOf(roster, nodes), commands: commands.map(quoteUserText) }];
    })
    .sort((a, b) => b.commands.length - a.commands.length);
  if (first === undefined || second === undefined) return null;
  return safetyText.value.violation.conflict(sequence, first, second);
}

function namesOf(roster: Roster, nodes: readonly string[]): readonly string[] {
  return nodes
    .map((node) => roster.nameOf(node))
    .sort()
    .map(markUpNodeName);
}
