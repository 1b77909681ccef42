import { type Epoch, type Index, isLeader, type Observation } from '@quorate/protocols/core';
import type { TraceInvariant } from '../core/index.js';
import type { TraceEventRef } from './conflicting-report-store.js';

/** Maximum number of logs that are kept for comparison. A node adds about two in each term. */
const maxLogs = 128;
/** Maximum number of terms that are compared, counted from the end of a log. */
const maxTerms = 8;

/** The entries of one term in a log. */
type TermRange = { readonly term: Epoch; readonly first: Index; readonly last: Index };

/** A node's log at one moment. */
type ReportedLog = Pick<Observation, 'epoch' | 'lastIndex' | 'commitIndex'> & {
  readonly event: TraceEventRef;
  readonly isLeader: boolean;
  readonly lastEntryDigest: string | undefined;
  readonly ranges: readonly TermRange[];
};

/** Two reports that together violate an invariant. `subject` starts with an index and a term. */
type LogConflict = {
  readonly kind: TraceInvariant['kind'];
  readonly subject: string;
  readonly sides: readonly (readonly [value: string, event: TraceEventRef])[];
};

/** The kinds of invariant that `LogComparer` checks. */
export const logComparisonKinds: readonly TraceInvariant['kind'][] = [
  'append-only',
  'log-matching',
  'leader-complete',
];

/**
 * Checks Leader Append-Only, Log Matching and Leader Completeness (Raft paper, Figure 3). Each check holds for
 * any two states of a correct run, so late, reordered or missing states cannot cause a false alarm.
 */
export class LogComparer {
  readonly #logs = new Map<string, ReportedLog>();

  /** Records a node's state, and returns its conflicts with the states recorded before. */
  add(observation: Observation, event: TraceEventRef): readonly LogConflict[] {
    const log = toReportedLog(observation, event);
    const key = [
      event.node,
      event.incarnation,
      log.epoch,
      log.isLeader,
      getTermAt(log, log.commitIndex),
    ].join();
    const known = this.#logs.get(key);
    if (known !== undefined && isUnchanged(known, log)) return [];
    const conflicts = [...this.#logs.values()].flatMap((other) => [
      checkAppendOnly(other, log) ?? checkAppendOnly(log, other),
      checkPreviousTerms(other, log) ?? checkLastEntries(other, log),
      checkCompleteness(other, log) ?? checkCompleteness(log, other),
    ]);
    if (known === undefined || known.event.seq < event.seq) this.#logs.set(key, log);
    if (this.#logs.size > maxLogs) this.#evict();
    return conflicts.filter((conflict) => conflict !== null);
  }

  /** Forgets the oldest log of the node that has the most, so that no node can push out the others' logs. */
  #evict(): void {
    const keysByNode = new Map<string, string[]>();
    for (const [key, { event }] of this.#logs)
      keysByNode.set(event.node, [...(keysByNode.get(event.node) ?? []), key]);
    const [oldest] = [...keysByNode.values()].reduce((a, b) => (b.length > a.length ? b : a));
    if (oldest !== undefined) this.#logs.delete(oldest);
  }
}

function toReportedLog(observation: Observation, event: TraceEventRef): ReportedLog {
  const { epoch, lastIndex, commitIndex, lastEntryDigest, logEpochs } = observation;
  const ranges = logEpochs.slice(-maxTerms).map(([first, term], i, all) => ({
    term,
    first,
    last: (all[i + 1]?.[0] ?? lastIndex + 1) - 1,
  }));
  return {
    event,
    isLeader: isLeader(event.node, observation),
    epoch,
    lastIndex,
    commitIndex,
    lastEntryDigest,
    ranges,
  };
}

function isUnchanged(a: ReportedLog, b: ReportedLog): boolean {
  return (
    a.lastIndex === b.lastIndex && a.commitIndex === b.commitIndex && a.lastEntryDigest === b.lastEntryDigest
  );
}

function getTermAt({ ranges }: ReportedLog, index: Index): Epoch | null {
  return ranges.find(({ first, last }) => first <= index && index <= last)?.term ?? null;
}

/** Returns whether `log` certainly lacks the entry that `holder` has at `index`. A compacted entry may be equal. */
function lacksEntry(log: ReportedLog, holder: ReportedLog, index: Index): boolean {
  const [term, expected] = [getTermAt(log, index), getTermAt(holder, index)];
  return index > log.lastIndex || (term !== null && expected !== null && term !== expected);
}

/** Returns whether both logs end at the same index with different entries. */
function endDifferently(a: ReportedLog, b: ReportedLog): boolean {
  if (a.lastEntryDigest === undefined || b.lastEntryDigest === undefined) return false;
  return a.lastIndex === b.lastIndex && a.lastEntryDigest !== b.lastEntryDigest;
}

function checkAppendOnly(before: ReportedLog, after: ReportedLog): LogConflict | null {
  const { event, epoch, lastIndex } = before;
  const { node, incarnation, seq } = after.event;
  if (!before.isLeader || !after.isLeader || epoch !== after.epoch) return null;
  if (event.node !== node || event.incarnation !== incarnation || event.seq >= seq) return null;
  if (!lacksEntry(after, before, lastIndex) && !endDifferently(before, after)) return null;
  return {
    kind: 'append-only',
    subject: `${lastIndex} ${epoch}`,
    sides: [
      ['stored', event],
      ['missing', after.event],
    ],
  };
}

/** Compares the terms that precede the first entry that both logs have from each term. */
function checkPreviousTerms(a: ReportedLog, b: ReportedLog): LogConflict | null {
  for (const one of a.ranges) {
    const other = b.ranges.find(({ term }) => term === one.term);
    if (other === undefined) continue;
    const index = Math.max(one.first, other.first);
    if (index > Math.min(one.last, other.last)) continue;
    const [inA, inB] = [getTermAt(a, index - 1), getTermAt(b, index - 1)];
    if (inA === null || inB === null || inA === inB) continue;
    return {
      kind: 'log-matching',
      subject: `${index} ${one.term}`,
      sides: [
        [`${inA}`, a.event],
        [`${inB}`, b.event],
      ],
    };
  }
  return null;
}

function checkLastEntries(a: ReportedLog, b: ReportedLog): LogConflict | null {
  const term = getTermAt(a, a.lastIndex);
  if (!endDifferently(a, b) || term !== getTermAt(b, b.lastIndex)) return null;
  const sides = [a, b].map(({ lastEntryDigest = '', event }) => [lastEntryDigest, event] as const);
  return { kind: 'log-matching', subject: `${a.lastIndex} ${term} digest`, sides };
}

/** An entry that a node knows to be committed was committed in that node's term or an earlier one. */
function checkCompleteness(holder: ReportedLog, leader: ReportedLog): LogConflict | null {
  const { commitIndex, epoch, event } = holder;
  if (!leader.isLeader || leader.epoch <= epoch || !lacksEntry(leader, holder, commitIndex)) return null;
  return {
    kind: 'leader-complete',
    subject: `${commitIndex} ${leader.epoch}`,
    sides: [
      ['committed', event],
      ['missing', leader.event],
    ],
  };
}
