import { signal } from '@preact/signals';
import type { InvariantVerdict } from '@quorate/checkers/traces';
import { getOwn } from '@quorate/protocols/core';
import { type Cluster, getProtocolKind, toleratesByzantine } from '../../cluster/cluster.js';
import { listLastIndexes } from '../../figure/parts/log-columns.js';
import type { Claim, ExplainedClaim } from '../../protocols/claim.js';
import { describeInvariant, type InvariantText } from '../../protocols/common/invariant-text.js';
import { sortByName } from '../../protocols/common/names.js';
import { describeProblem } from '../../protocols/custom/problem.js';
import type { DisplayedRun } from '../../protocols/protocol-view.js';
import { listAgreementViolations } from '../../room/observation/index.js';
import { listAnnouncements } from '../announcements.js';
import { getPicture } from '../picture/use-picture.js';
import { isUnsafe } from '../rules/describe-rules.js';
import { findRunRules, getDisplayedRun } from '../run-protocol.js';
import type { Stores } from '../stores/index.js';
import {
  findAgreementViolation,
  getDisplayedSafetyReport,
  isViolationAnnounced,
} from './displayed-safety.js';
import { listLostDisks } from './lost-disks.js';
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
export function describeViolation(stores: Stores): ExplainedClaim | null {
  const { cluster, viewStore } = stores;
  if (dismissed.value?.cluster === cluster && dismissed.value.key === identifyViolations(stores)) return null;
  const safety = getDisplayedSafetyReport(stores);
  const disagreement = findAgreementViolation(stores)?.invariant;
  const violated = disagreement ?? safety?.invariants.find(({ verdict }) => verdict === 'violated');
  const rules = findRunRules(cluster);
  const changes: Claim[] = rules && isUnsafe(rules) ? [{ kind: 'unsafe-rules', rules }] : [];
  const lostDisks = listLostDisks(stores);
  if (lostDisks.length > 0) changes.push({ kind: 'lost-disks', nodes: lostDisks });
  // A tab that joined late may lack the reports that prove the violation.
  if (safety === null || violated === undefined)
    return viewStore.past.shown.value === null && isViolationAnnounced(stores)
      ? { text: { kind: 'agreement-violated', index: null }, why: changes }
      : null;
  const problem = violated.violations[0]?.problem;
  const firstConflict = { kind: 'first-conflict', verdict: violated } as const;
  if (disagreement !== undefined && problem !== undefined)
    return { text: { kind: 'program-problem', problem }, why: [firstConflict] };
  const isAttack = safety.excluded.length > safety.byzantineTolerated;
  const conflict = disagreement !== undefined || isAttack ? findConflict(stores, safety.excluded) : null;
  const isLog = conflict !== null && getProtocolKind(cluster) === 'log';
  const run = getDisplayedRun(stores);
  const [nodes, { voters, needed }] = [sortByName(run, safety.excluded), run.quorum];
  const limit = {
    nodes,
    of: voters.length,
    tolerated: toleratesByzantine(cluster) ? safety.byzantineTolerated : null,
  };
  // Two quorums share this many replicas, and only a Byzantine one votes twice.
  const haveVotedTwice = violated.kind === 'prepared' && nodes.length === 2 * needed - voters.length;
  // Of several Byzantine nodes, some may have had nothing to lie about.
  const hasLied =
    nodes.length === 1 &&
    listAnnouncements(stores)
      .map(({ strategy }) => strategy)
      .join() === 'equivocating';
  const attack: Claim = haveVotedTwice
    ? { kind: 'voted-for-both', needed, ...limit }
    : { kind: hasLied ? 'lied' : 'were-byzantine', ...limit };
  // A node that contradicts itself after losing its disk is proven Byzantine, although nobody has made it lie.
  const isLie = isAttack && nodes.some((node) => !lostDisks.includes(node));
  // Replicas that have prepared different requests have not decided anything yet.
  const hasDecided = listAgreementViolations(safety).some(({ kind }) => kind !== 'prepared');
  return {
    text: !hasDecided
      ? { kind: 'invariant-violated', verdict: violated }
      : { kind: 'agreement-violated', index: isLog ? conflict.index : null },
    why: [conflict?.claim ?? firstConflict, ...(isLie ? [attack] : []), ...changes],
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

/**
 * Names two nodes whose logs conflict, with their values. It prefers committed entries, and nodes that are not
 * `byzantine`. Returns null if the picture shows no conflict.
 */
function findConflict(stores: Stores, byzantine: readonly string[]): { index: number; claim: Claim } | null {
  const { members, rows } = getPicture(stores);
  const cells = rows
    .flatMap(({ length, getCell }, i) =>
      listLastIndexes(length).map((index) => ({
        ...getCell(index),
        node: members[i]?.id ?? '',
        index,
        isFaulty: byzantine.includes(members[i]?.id ?? ''),
      })),
    )
    .filter(({ value, kind }) => (value ?? kind) !== undefined)
    .sort((a, b) => Number(a.isFaulty) - Number(b.isFaulty) || a.index - b.index);
  const marked = cells.filter(({ isConflicting }) => isConflicting);
  const candidates = marked.length > 0 ? marked : cells;
  const toShare = ({ node, value = '', kind }: (typeof cells)[number]) => ({
    nodes: [node],
    values: kind === undefined ? [value] : [],
  });
  for (const one of candidates) {
    const other = candidates.find(
      ({ id, index, value }) => (id ?? index) === (one.id ?? one.index) && value !== one.value,
    );
    if (other !== undefined)
      return { index: one.index, claim: { kind: 'values-differ', shares: [one, other].map(toShare) } };
  }
  return null;
}

/** Describes the first violation of an invariant, with the nodes and numbers involved. It is empty if there is none. */
export function describeFirstConflict(
  { kind, violations: [found] }: InvariantVerdict,
  { text, status, name, nameOf }: Pick<DisplayedRun, 'text' | 'status' | 'name' | 'nameOf'>,
): string {
  if (found === undefined) return '';
  const { subject, sides, problem = {} } = found;
  const { reasons } = safetyText.value;
  if (kind === 'output-safety' || kind === 'node-rules')
    return describeProblem(problem, status.voters.map(nameOf)).why;
  const [one, other] = sides;
  if (one === undefined || other === undefined) return '';
  const last = subject.split(' ').at(-1) ?? '';
  const [index = '', term = ''] = subject.split(' ');
  const speakers = sides.map(({ nodes }) => nodes.map(name));
  const [first = [], second = []] = speakers;
  const me = name(one.event.node);
  const { epoch } = text.wording;
  switch (kind) {
    case 'leads':
      return reasons.leads(name(one.value), name(other.value), `${epoch} ${last}`);
    case 'votes':
      return reasons.votes(me, name(one.value), name(other.value), `${epoch} ${last}`);
    case 'fresh-reads':
      return reasons.stale(me, name(subject), one.value, name(other.event.node), other.value);
    case 'one-value':
      return subject === '' ? reasons.chosen(first, second) : reasons.accepted(last, first, second);
    case 'applied':
      if (subject.startsWith('sequence ')) return reasons.committed(last, first, second);
      return reasons.applied(last, first, second);
    case 'prepared':
      return reasons.prepared(subject.split(' ')[0] ?? '', last, first, second);
    case 'append-only':
      return reasons.removed(me, index, term);
    case 'log-matching':
      return reasons.mismatch(me, name(other.event.node), index, term);
    case 'leader-complete':
      return reasons.incomplete(me, name(other.event.node), index, term);
    case 'executed-once':
      return reasons.executedTwice(name(last), one.value, other.value);
    case 'in-order':
      return reasons.inOrder(me, other.value, one.value);
    case 'epoch-monotonic':
      return reasons.epoch(me, `${epoch} ${one.value}`, other.value);
    case 'delivered-once':
      return reasons.twice(me, last);
    case 'same-content':
      return reasons.content(first, second);
    case 'fifo':
      return reasons.fifo(me, other.value, one.value);
  }
}
