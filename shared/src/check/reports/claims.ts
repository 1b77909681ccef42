import type { NodeId } from '../../core/index.js';

/** Identifies one trace event. `seq` is unique within an incarnation of a node. */
export type TraceEventRef = {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly seq: number;
  readonly wallMs: number;
};

/**
 * The source of a claim, which is one node's report of a value, such as the entry at a log index. `nodes`
 * holds the reporting node and any node that the report is about. The claim is ignored if any of them is
 * Byzantine.
 */
export type ReportedValueSource = { readonly nodes: readonly NodeId[]; readonly event: TraceEventRef };

/**
 * A value and all the node reports that gave it for one subject, such as a log index, an epoch or a
 * broadcast.
 */
export type ReportsOfSameValue = { readonly value: string; readonly claims: readonly ReportedValueSource[] };

/**
 * Maximum number of reported values stored per invariant, which amounts to tens of megabytes per protocol.
 * Beyond it, the values for the oldest log indexes, epochs or broadcasts are evicted.
 */
export const maxStoredReports = 32_768;
/**
 * Maximum number of conflicts that are exempt from eviction. A conflict is a log index, epoch or broadcast
 * for which nodes reported different values.
 */
export const maxRetainedConflicts = 256;
/**
 * Maximum number of reported values stored for one subject, such as a log index. It far exceeds the number of
 * voters, yet keeps conflicts from taking more than half of the store.
 */
export const maxReportsPerSubject = maxStoredReports / 2 / maxRetainedConflicts;

type Sides = Map<string, ReportedValueSource[]>;

/**
 * Stores the values that nodes report for one invariant (their claims), and detects when they report
 * different values for the same subject, such as a log index or an epoch.
 */
export class ConflictingReportStore {
  /**
   * The reported values for each subject, such as a log index, on which all nodes agree so far, oldest first.
   * A subject moves to `#contested` when a conflicting value arrives.
   */
  readonly #subjects = new Map<string, Sides>();
  /**
   * Iterator that yields the next subject to evict. It is reused, because a new Map iterator would have to
   * skip the slots of all deleted entries.
   */
  readonly #oldestFirst = this.#subjects.entries();
  readonly #contested = new Map<string, Sides>();
  /** Total number of stored reports, whether or not they conflict. */
  #storedCount = 0;
  #checked = 0;
  #forgotten = 0;

  /** Number of trace events that have been checked against this invariant. */
  get checked(): number {
    return this.#checked;
  }

  /**
   * Number of subjects, such as log indexes, that were evicted for lack of space. Later reports about them
   * cannot be compared with the earlier ones.
   */
  get forgotten(): number {
    return this.#forgotten;
  }

  /** Counts a trace event that was checked against the invariant but has no value to store. */
  count(): void {
    this.#checked += 1;
  }

  add(subject: string, value: string, claim: ReportedValueSource): void {
    this.#checked += 1;
    const sides =
      this.#contested.get(subject) ?? this.#subjects.get(subject) ?? new Map<string, ReportedValueSource[]>();
    if (!addsInformation(sides, value, claim)) return;
    sides.set(value, [...(sides.get(value) ?? []), claim]);
    this.#storedCount += 1;
    if (!this.#contested.has(subject)) this.#store(subject, sides);
    this.#evict();
  }

  /**
   * Returns the subjects, such as log indexes, for which nodes reported different values, in the order in
   * which the conflicts were detected.
   */
  contested(): readonly { readonly subject: string; readonly sides: readonly ReportsOfSameValue[] }[] {
    return [...this.#contested].map(([subject, sides]) => ({
      subject,
      sides: [...sides].map(([value, claims]) => ({ value, claims })),
    }));
  }

  #store(subject: string, sides: Sides): void {
    if (sides.size < 2 || this.#contested.size >= maxRetainedConflicts) {
      this.#subjects.set(subject, sides);
      return;
    }
    this.#subjects.delete(subject);
    this.#contested.set(subject, sides);
  }

  #evict(): void {
    while (this.#storedCount > maxStoredReports) {
      const { value: oldest } = this.#oldestFirst.next();
      if (oldest === undefined) return;
      const [subject, sides] = oldest;
      this.#storedCount -= countOf(sides);
      this.#subjects.delete(subject);
      this.#forgotten += 1;
    }
  }
}

/**
 * Returns whether a reported value should be stored. It is not if the subject is at its limit, or if the same
 * nodes have already reported this value or two different ones, which suffice to prove a conflict.
 */
function addsInformation(sides: Sides, value: string, claim: ReportedValueSource): boolean {
  if (countOf(sides) >= maxReportsPerSubject) return false;
  const nodes = claim.nodes.join();
  const before = [...sides].filter(([, claims]) => claims.some((each) => each.nodes.join() === nodes));
  return before.length < 2 && before.every(([claimed]) => claimed !== value);
}

function countOf(sides: Sides): number {
  return [...sides.values()].reduce((sum, { length }) => sum + length, 0);
}
