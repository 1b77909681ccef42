import { forgetOldest, type NodeId, type SayingLater, sayingLengthMax } from '../../core/index.js';
import { sayingsMax, type TraceBody } from '../../trace/index.js';

/** Number of recently reported claims remembered per sender, to avoid reporting repeats. */
const rememberedMax = 256;
const sendersMax = 32;

type Said = Map<string, { readonly rank: number; readonly what: string }>;
/**
 * `last` is the highest-ranked claim, which is evicted by any claim of lower rank. It is null until the
 * buffer is full.
 */
type Waiting = { readonly said: Said; last: { readonly slot: string; readonly rank: number } | null };

/** The most recently reported claims of each sender. */
export type HearsayImage = readonly (readonly [
  from: NodeId,
  sayings: readonly (readonly [slot: string, what: string])[],
])[];

/**
 * Buffers the unsigned claims received from other nodes and samples them for the trace. When there are too
 * many, every receiver keeps the same slots, chosen by a hash of the slot name, because two nodes' claims can
 * be compared only for slots that both report.
 */
export class Hearsay {
  readonly #waiting = new Map<NodeId, Waiting>();
  readonly #told = new Map<NodeId, Map<string, string>>();

  /** Pending claims are not saved, because a checkpoint is taken only after the trace has been flushed. */
  image(): HearsayImage {
    return [...this.#told].map(([from, sayings]) => [from, [...sayings]] as const);
  }

  restore(image: HearsayImage): void {
    for (const [from, sayings] of image) this.#told.set(from, new Map(sayings));
  }

  /** Buffers a sender's claims. A claim's `what` is evaluated only if its slot may be sampled. */
  heard(from: NodeId, sayings: readonly SayingLater[]): void {
    if (sayings.length === 0) return;
    let waiting = this.#waiting.get(from);
    if (waiting === undefined) {
      if (this.#waiting.size >= sendersMax) return;
      waiting = { said: new Map(), last: null };
      this.#waiting.set(from, waiting);
    }
    for (const { slot, what } of sayings) {
      const rank = rankOf(slot);
      const { said, last } = waiting;
      if (last !== null && last.rank <= rank) continue;
      const content = what();
      if (slot.length > sayingLengthMax || content.length > sayingLengthMax) continue;
      if (this.#told.get(from)?.get(slot) === content) continue;
      if (last !== null) said.delete(last.slot);
      said.set(slot, { rank, what: content });
      waiting.last = said.size >= sayingsMax ? lastOf(said) : null;
    }
  }

  /** Removes the pending claims and returns them as trace events. */
  take(): Extract<TraceBody, { type: 'told' }>[] {
    const bodies: Extract<TraceBody, { type: 'told' }>[] = [];
    for (const [from, { said }] of this.#waiting) {
      const sayings = [...said].map(([slot, { what }]) => [slot, what] as const);
      if (sayings.length > 0) bodies.push({ type: 'told', from, sayings });
      this.#remember(from, sayings);
    }
    this.#waiting.clear();
    return bodies;
  }

  #remember(from: NodeId, sayings: readonly (readonly [string, string])[]): void {
    const told = this.#told.get(from) ?? new Map<string, string>();
    this.#told.delete(from);
    this.#told.set(from, told);
    for (const [slot, what] of sayings) {
      told.delete(slot);
      told.set(slot, what);
      forgetOldest(told, rememberedMax);
    }
    forgetOldest(this.#told, sendersMax);
  }
}

/** Returns a pseudo-random rank that is the same on every node (FNV-1a). */
function rankOf(slot: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < slot.length; i++) hash = Math.imul(hash ^ slot.charCodeAt(i), 0x01000193);
  // Mix again: consecutive slots differ only in their last digits, which barely affect the upper bits.
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return (hash ^ (hash >>> 13)) >>> 0;
}

function lastOf(said: Said): { readonly slot: string; readonly rank: number } {
  let last = { slot: '', rank: -1 };
  for (const [slot, { rank }] of said) if (rank > last.rank) last = { slot, rank };
  return last;
}
