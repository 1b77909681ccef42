import { forgetOldest, type NodeId, type RunId } from '../core/index.js';
import type { TraceEvent } from '../trace/index.js';

/** One node's report of the value that it received from a sender. */
export type Hearing = { readonly by: NodeId; readonly what: string };

/**
 * Two nodes' reports that `sender` sent them different values for the same slot. The messages are unsigned,
 * so this proves nothing to a third party.
 */
export type Contradicting = {
  readonly run: RunId;
  readonly sender: NodeId;
  readonly slot: string;
  readonly hearings: readonly [Hearing, Hearing];
};

/**
 * Maximum number of slots remembered. At 32 per batch and receiver, this covers about the last minute of a
 * busy cluster.
 */
const slotsMax = 16_384;
/** Maximum number of conflicts reported per sender and run. More would add no information. */
const perSenderMax = 8;
/**
 * Maximum number of senders whose conflicts are counted, with the oldest evicted first. A reporting node can
 * invent any number of senders.
 */
const sendersMax = 1_024;

type Heard = { readonly hearing: Hearing; isContradicted: boolean };

/**
 * Detects equivocation from unsigned claims in the trace, by comparing the first claim for each slot with all
 * later ones.
 */
export class Contradictions {
  /** The first claim for each slot, keyed by the reporting node and then by run, sender and slot. */
  readonly #heard = new Map<NodeId, Map<string, Heard>>();
  #slots = 0;
  /** The number of conflicts reported, keyed by run and sender. */
  readonly #counts = new Map<string, number>();
  readonly #slotsMax: number;

  constructor(most: number = slotsMax) {
    this.#slotsMax = most;
  }

  /** Records the claims in these trace events and returns the new conflicts, at most one per slot. */
  take(events: readonly TraceEvent[]): Contradicting[] {
    return events.flatMap((event) => {
      if (event.type !== 'told') return [];
      return event.sayings.flatMap(([slot, what]) => this.#hear(event, slot, what) ?? []);
    });
  }

  #hear(
    { run, node, from }: Extract<TraceEvent, { type: 'told' }>,
    slot: string,
    what: string,
  ): Contradicting | null {
    const key = `${run} ${from} ${slot}`;
    const hearing = { by: node, what };
    const first = this.#firstOf(key);
    if (first === undefined) {
      this.#remember(key, hearing);
      return null;
    }
    // A node that reports two values for one slot only contradicts itself.
    if (first.isContradicted || first.hearing.what === what || first.hearing.by === node) return null;
    first.isContradicted = true;
    const sender = `${run} ${from}`;
    const count = (this.#counts.get(sender) ?? 0) + 1;
    if (count > perSenderMax) return null;
    this.#counts.delete(sender);
    this.#counts.set(sender, count);
    forgetOldest(this.#counts, sendersMax);
    return { run, sender: from, slot, hearings: [first.hearing, hearing] };
  }

  #firstOf(key: string): Heard | undefined {
    for (const slots of this.#heard.values()) {
      const first = slots.get(key);
      if (first !== undefined) return first;
    }
    return undefined;
  }

  /**
   * Stores a claim. When the table is full, the node with the most claims loses its oldest, so that a
   * flooding node cannot evict the claims of others.
   */
  #remember(key: string, hearing: Hearing): void {
    const own = this.#heard.get(hearing.by) ?? new Map<string, Heard>();
    this.#heard.set(hearing.by, own);
    own.set(key, { hearing, isContradicted: false });
    this.#slots += 1;
    if (this.#slots <= this.#slotsMax) return;
    const most = [...this.#heard.values()].reduce((a, b) => (b.size > a.size ? b : a));
    const [oldest] = most.keys();
    if (oldest !== undefined) most.delete(oldest);
    this.#slots -= 1;
  }
}
