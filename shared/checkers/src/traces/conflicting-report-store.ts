import type { NodeId } from '@quorate/protocols/core';

/** Identifies one trace event. `seq` is unique within an incarnation of a node. */
export type TraceEventRef = {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly seq: number;
  readonly wallMs: number;
};

/**
 * Identifies where a reported value, such as the entry at a log index, came from. `nodes` holds the reporting
 * node and any node that the report is about. The report is ignored if any of them is Byzantine.
 */
export type ReportedValueSource = { readonly nodes: readonly NodeId[]; readonly event: TraceEventRef };

/** One value, such as the entry at a certain log index, together with all the reports of it from nodes. */
export type ReportsOfSameValue = { readonly value: string; readonly claims: readonly ReportedValueSource[] };

/**
 * Maximum number of values reported by nodes that are stored for checking one invariant. Beyond it, the
 * oldest are evicted. The limit keeps memory use to tens of megabytes.
 */
export const maxStoredReports = 32_768;
/**
 * Maximum number of conflicts that are exempt from eviction. A conflict is a log index, epoch or broadcast
 * for which nodes reported different values.
 */
export const maxRetainedConflicts = 256;
/**
 * Maximum number of reports stored for one log index, epoch or broadcast. Conflicting reports are not
 * evicted, so this limit keeps them from filling more than half of the store.
 */
export const maxReportsPerSubject = maxStoredReports / 2 / maxRetainedConflicts;

type Sides = Map<string, ReportedValueSource[]>;

/**
 * Stores the values that nodes report, and detects when they disagree about the same thing, such as the entry
 * at one log index. Each invariant has its own store.
 */
export class ConflictingReportStore {
  /**
   * The reported values on which all nodes agree so far, keyed by what they describe (such as a log index),
   * oldest first. An entry moves to `#contested` when a conflicting value arrives.
   */
  readonly #subjects = new Map<string, Sides>();
  /**
   * An iterator over `#subjects` that yields the oldest entry, which is the next to be evicted. It is reused
   * for speed, because a new Map iterator would have to skip all deleted entries.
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
 * Returns whether a reported value is worth storing. It is not in any of these cases:
 * - The limit on reports for this log index, epoch or broadcast is reached.
 * - The same nodes have already reported this value.
 * - They have already reported two different values, which proves a conflict.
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
