import { evictOldest, type NodeId, type RunId } from '@quorate/protocols/core';
import type { TraceEvent } from '../trace/index.js';

/** One node's report of the value that it received from a sender. */
export type ReceivedClaim = { readonly reportedBy: NodeId; readonly value: string };

/**
 * Two nodes' reports that `sender` sent them different values for the same subject (slot), such as its vote
 * in one term. The messages are unsigned, so this proves nothing to a third party.
 */
export type ClaimConflict = {
  readonly run: RunId;
  readonly sender: NodeId;
  readonly slot: string;
  readonly claims: readonly [ReceivedClaim, ReceivedClaim];
};

/**
 * Default number of received values that are remembered in order to detect equivocation. This covers about
 * the last minute of a busy cluster.
 */
const defaultMaxSlots = 16_384;
/** Maximum number of conflicts reported per sender and run. More would add no information. */
const maxConflictsPerSender = 8;
/**
 * Maximum number of senders whose conflicts are counted, with the oldest evicted first. A reporting node can
 * invent any number of senders.
 */
const maxSenders = 1_024;

type StoredClaim = { readonly claim: ReceivedClaim; isContradicted: boolean };

/**
 * Detects equivocation in protocols without signatures. Each node reports what it received from each sender,
 * such as a vote in some term. This class finds reports that contradict each other.
 */
export class UnsignedEquivocationDetector {
  /**
   * The first value that each node reported receiving from a sender on one subject, such as a vote in one
   * term. Keyed by the reporting node, and then by run, sender and subject.
   */
  readonly #claims = new Map<NodeId, Map<string, StoredClaim>>();
  #slots = 0;
  /** The number of conflicts reported, keyed by run and sender. */
  readonly #counts = new Map<string, number>();
  readonly #maxSlots: number;

  constructor(most: number = defaultMaxSlots) {
    this.#maxSlots = most;
  }

  /**
   * Records the values that nodes report having received in these trace events. Returns the newly found cases
   * in which a sender gave two nodes conflicting values.
   */
  addEvents(events: readonly TraceEvent[]): ClaimConflict[] {
    return events.flatMap((event) => {
      if (event.type !== 'claims') return [];
      return event.claims.flatMap(([slot, what]) => this.#checkClaim(event, slot, what) ?? []);
    });
  }

  #checkClaim(
    { run, node, from }: Extract<TraceEvent, { type: 'claims' }>,
    slot: string,
    value: string,
  ): ClaimConflict | null {
    const key = `${run} ${from} ${slot}`;
    const claim = { reportedBy: node, value };
    const first = this.#firstOf(key);
    if (first === undefined) {
      this.#remember(key, claim);
      return null;
    }
    // A node that reports two values for one slot only contradicts itself.
    if (first.isContradicted || first.claim.value === value || first.claim.reportedBy === node) return null;
    first.isContradicted = true;
    const sender = `${run} ${from}`;
    const count = (this.#counts.get(sender) ?? 0) + 1;
    if (count > maxConflictsPerSender) return null;
    this.#counts.delete(sender);
    this.#counts.set(sender, count);
    evictOldest(this.#counts, maxSenders);
    return { run, sender: from, slot, claims: [first.claim, claim] };
  }

  #firstOf(key: string): StoredClaim | undefined {
    for (const slots of this.#claims.values()) {
      const first = slots.get(key);
      if (first !== undefined) return first;
    }
    return undefined;
  }

  /**
   * Stores a value that a node reported receiving. When the table is full, the node with the most stored
   * values loses its oldest, so that one node cannot evict the others' values by flooding.
   */
  #remember(key: string, claim: ReceivedClaim): void {
    const own = this.#claims.get(claim.reportedBy) ?? new Map<string, StoredClaim>();
    this.#claims.set(claim.reportedBy, own);
    own.set(key, { claim, isContradicted: false });
    this.#slots += 1;
    if (this.#slots <= this.#maxSlots) return;
    const most = [...this.#claims.values()].reduce((a, b) => (b.size > a.size ? b : a));
    const [oldest] = most.keys();
    if (oldest !== undefined) most.delete(oldest);
    this.#slots -= 1;
  }
}
