import { evictOldest, type LazyClaim, maxClaimLength, type NodeId } from '../../core/index.js';
import { maxClaimsPerEvent, type TraceBody } from '../../trace/index.js';

/** Number of recently reported claims remembered per sender, to avoid reporting repeats. */
const maxRememberedClaims = 256;
const maxSenders = 32;

type ClaimsBySlot = Map<string, { readonly rank: number; readonly what: string }>;
/**
 * `last` is the highest-ranked claim, which is evicted by any claim of lower rank. It is null until the
 * buffer is full.
 */
type PendingClaims = {
  readonly claimsBySlot: ClaimsBySlot;
  last: { readonly slot: string; readonly rank: number } | null;
};

/** The most recently reported claims of each sender. */
export type UnsignedClaimsCheckpoint = readonly (readonly [
  from: NodeId,
  claims: readonly (readonly [slot: string, what: string])[],
])[];

/**
 * Buffers the unsigned claims received from other nodes and samples them for the trace. When there are too
 * many, every receiver keeps the same slots, chosen by a hash of the slot name, because two nodes' claims can
 * be compared only for slots that both report.
 */
export class UnsignedClaims {
  readonly #waiting = new Map<NodeId, PendingClaims>();
  readonly #reported = new Map<NodeId, Map<string, string>>();

  /** Pending claims are not saved, because a checkpoint is taken only after the trace has been flushed. */
  checkpoint(): UnsignedClaimsCheckpoint {
    return [...this.#reported].map(([from, claims]) => [from, [...claims]] as const);
  }

  restore(checkpoint: UnsignedClaimsCheckpoint): void {
    for (const [from, claims] of checkpoint) this.#reported.set(from, new Map(claims));
  }

  /** Buffers a sender's claims. A claim's `what` is evaluated only if its slot may be sampled. */
  add(from: NodeId, claims: readonly LazyClaim[]): void {
    if (claims.length === 0) return;
    let waiting = this.#waiting.get(from);
    if (waiting === undefined) {
      if (this.#waiting.size >= maxSenders) return;
      waiting = { claimsBySlot: new Map(), last: null };
      this.#waiting.set(from, waiting);
    }
    for (const { slot, what } of claims) {
      const rank = rankOf(slot);
      const { claimsBySlot, last } = waiting;
      if (last !== null && last.rank <= rank) continue;
      const content = what();
      if (slot.length > maxClaimLength || content.length > maxClaimLength) continue;
      if (this.#reported.get(from)?.get(slot) === content) continue;
      if (last !== null) claimsBySlot.delete(last.slot);
      claimsBySlot.set(slot, { rank, what: content });
      waiting.last = claimsBySlot.size >= maxClaimsPerEvent ? highestRanked(claimsBySlot) : null;
    }
  }

  /** Removes the pending claims and returns them as trace events. */
  drain(): Extract<TraceBody, { type: 'claims' }>[] {
    const bodies: Extract<TraceBody, { type: 'claims' }>[] = [];
    for (const [from, { claimsBySlot }] of this.#waiting) {
      const claims = [...claimsBySlot].map(([slot, { what }]) => [slot, what] as const);
      if (claims.length > 0) bodies.push({ type: 'claims', from, claims });
      this.#remember(from, claims);
    }
    this.#waiting.clear();
    return bodies;
  }

  #remember(from: NodeId, claims: readonly (readonly [string, string])[]): void {
    const reported = this.#reported.get(from) ?? new Map<string, string>();
    this.#reported.delete(from);
    this.#reported.set(from, reported);
    for (const [slot, what] of claims) {
      reported.delete(slot);
      reported.set(slot, what);
      evictOldest(reported, maxRememberedClaims);
    }
    evictOldest(this.#reported, maxSenders);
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

function highestRanked(claimsBySlot: ClaimsBySlot): { readonly slot: string; readonly rank: number } {
  let last = { slot: '', rank: -1 };
  for (const [slot, { rank }] of claimsBySlot) if (rank > last.rank) last = { slot, rank };
  return last;
}
