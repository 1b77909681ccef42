import type { NodeId } from '../../core/index.js';

/** Identifies one trace event. `seq` is unique within an incarnation of a node. */
export type TraceEventRef = {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly seq: number;
  readonly wallMs: number;
};

/**
 * One node's statement about a subject. It is discounted if any of `nodes`, the reporter and the node it
 * concerns, is Byzantine.
 */
export type TraceClaim = { readonly nodes: readonly NodeId[]; readonly event: TraceEventRef };

/** The claims that give the same value for one subject, such as a log index, an epoch or a broadcast. */
export type ClaimGroup = { readonly value: string; readonly claims: readonly TraceClaim[] };

/**
 * Maximum number of claims stored per invariant, which amounts to tens of megabytes per protocol. Beyond it,
 * the oldest subjects are evicted.
 */
export const maxClaims = 32_768;
/** Maximum number of subjects with conflicting claims that are exempt from eviction. */
export const maxContestedSubjects = 256;
/**
 * Maximum number of claims stored per subject. It far exceeds the number of voters, and limits contested
 * subjects to half of the capacity.
 */
export const maxClaimsPerSubject = maxClaims / 2 / maxContestedSubjects;

type Sides = Map<string, TraceClaim[]>;

/** Stores the claims for one invariant and detects subjects with conflicting values. */
export class ClaimStore {
  /** Uncontested subjects, oldest first. Contested subjects are moved to `#contested`. */
  readonly #subjects = new Map<string, Sides>();
  /** A single long-lived iterator, because a new one would have to skip the slots of all deleted entries. */
  readonly #oldestFirst = this.#subjects.entries();
  readonly #contested = new Map<string, Sides>();
  /** Number of claims in both maps. */
  #storedCount = 0;
  #checked = 0;
  #forgotten = 0;

  /** Number of reports checked. */
  get checked(): number {
    return this.#checked;
  }

  /** Number of evicted subjects. Later claims about them cannot be compared with the earlier ones. */
  get forgotten(): number {
    return this.#forgotten;
  }

  /** Counts a checked report that has no claim to store. */
  count(): void {
    this.#checked += 1;
  }

  add(subject: string, value: string, claim: TraceClaim): void {
    this.#checked += 1;
    const sides =
      this.#contested.get(subject) ?? this.#subjects.get(subject) ?? new Map<string, TraceClaim[]>();
    if (!addsInformation(sides, value, claim)) return;
    sides.set(value, [...(sides.get(value) ?? []), claim]);
    this.#storedCount += 1;
    if (!this.#contested.has(subject)) this.#store(subject, sides);
    this.#evict();
  }

  /** Returns the subjects with conflicting claims, in the order in which the conflicts were detected. */
  contested(): readonly { readonly subject: string; readonly sides: readonly ClaimGroup[] }[] {
    return [...this.#contested].map(([subject, sides]) => ({
      subject,
      sides: [...sides].map(([value, claims]) => ({ value, claims })),
    }));
  }

  #store(subject: string, sides: Sides): void {
    if (sides.size < 2 || this.#contested.size >= maxContestedSubjects) {
      this.#subjects.set(subject, sides);
      return;
    }
    this.#subjects.delete(subject);
    this.#contested.set(subject, sides);
  }

  #evict(): void {
    while (this.#storedCount > maxClaims) {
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
 * Returns whether a claim is worth storing. The same nodes get each value stored once, and at most two
 * values, which already prove a conflict.
 */
function addsInformation(sides: Sides, value: string, claim: TraceClaim): boolean {
  if (countOf(sides) >= maxClaimsPerSubject) return false;
  const nodes = claim.nodes.join();
  const before = [...sides].filter(([, claims]) => claims.some((each) => each.nodes.join() === nodes));
  return before.length < 2 && before.every(([claimed]) => claimed !== value);
}

function countOf(sides: Sides): number {
  return [...sides.values()].reduce((sum, { length }) => sum + length, 0);
}
