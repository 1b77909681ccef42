import { signal } from '@preact/signals';
import type { TraceViolation } from '@quorate/shared/check';
import { getOwn } from '@quorate/shared/core';
import { type Cluster, toleratesByzantine } from '../../cluster/cluster.js';
import { getProposalCommands } from '../../cluster/state/narration/proposals.js';
import { describeInvariant, type InvariantText } from '../../protocols/common/invariant-text.js';
import { describeProblem } from '../../protocols/custom/problem.js';
import type { ExplainedSentence } from '../../protocols/protocol-view.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { getRunProtocolText } from '../run-protocol.js';
import type { Stores } from '../stores/index.js';
import type { Roster } from '../stores/roster.js';
import {
  type AgreementViolation,
  findAgreementViolation,
  getDisplayedSafetyReport,
  isViolationAnnounced,
} from './displayed-safety.js';
import { describeFirstConflict, explainViolation } from './InvariantsPanel.js';
import { safetyText } from './text.js';

/** The violations that the user has dismissed, as the key that `identifyViolations` returned. */
const dismissed = signal<{ readonly cluster: Cluster; readonly key: string } | null>(null);

/** Hides the current violations from the headline, until another invariant is violated. */
export function dismissViolation(stores: Stores): void {
  dismissed.value = { cluster: stores.cluster, key: identifyViolations(stores) };
}

function identifyViolations({ cluster, viewStore }: Stores): string {
  const violated = viewStore.safety.value?.invariants.filter(({ verdict }) => verdict === 'violated') ?? [];
  return [cluster.status.value.run, ...violated.map(({ invariant }) => invariant)].join();
}

/** Returns the headline for a violated invariant. Returns null if there is none, or if the user has dismissed it. */
export function describeViolation(stores: Stores): ExplainedSentence | null {
  const { cluster, viewStore } = stores;
  if (dismissed.value?.cluster === cluster && dismissed.value.key === identifyViolations(stores)) return null;
  const disagreement = findAgreementViolation(stores);
  if (disagreement !== null) return describeDisagreement(stores, disagreement);
  const safety = getDisplayedSafetyReport(stores);
  const violated = safety?.invariants.find(({ verdict }) => verdict === 'violated');
  if (safety !== null && violated !== undefined)
    return {
      text: summarizeViolation(getRunProtocolText(cluster).invariants, violated),
      why: explainViolation(violated, safety, stores),
    };
  // A tab that joined late may lack the reports that prove the violation.
  const isAnnounced = viewStore.past.shown.value === null && isViolationAnnounced(stores);
  return isAnnounced ? { text: safetyText.value.violation.title, why: '' } : null;
}

/** Says what conflicts, and which nodes are known to be Byzantine. */
function describeDisagreement(stores: Stores, { invariant, safety }: AgreementViolation): ExplainedSentence {
  const { cluster, roster } = stores;
  const text = safetyText.value.violation;
  const protocol = getRunProtocolText(cluster);
  const problem = invariant.violations[0]?.problem;
  const reason = describeFirstConflict(invariant, stores);
  if (problem !== undefined) return { text: describeProblem(problem, []).text, why: reason };
  const [conflict = summarizeViolation(protocol.invariants, invariant)] =
    invariant.kind === 'prepared'
      ? invariant.violations.flatMap((each) => describeConflict(stores, each) ?? [])
      : [];
  const byzantine = text.byzantine(namesOf(roster, safety.excluded), cluster.status.value.voters.length);
  const limit = toleratesByzantine(cluster)
    ? text.limit(safety.byzantineTolerated)
    : text.crashesOnly(protocol.name);
  // A phone shows only the first sentence. The logs show the conflict, but not its cause.
  if (toleratesByzantine(cluster) && safety.excluded.length > safety.byzantineTolerated)
    return {
      text: `${text.title} ${text.tooMany(safety.excluded.length, safety.byzantineTolerated)}`,
      why: `${conflict} ${byzantine}`,
    };
  return {
    text: `${text.title} ${conflict}`,
    why: safety.excluded.length === 0 ? reason : `${byzantine} ${limit}`,
  };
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
