import { evictOldest, type LazyClaim, maxClaimLength, type NodeId } from '@quorate/protocols/core';
import { maxUnsignedClaimsPerEvent, type TraceEventBody } from '../../trace/index.js';

/** Number of recently traced values remembered per sender, so that a repeated value is not traced again. */
const maxRememberedClaims = 256;
const maxSenders = 32;

type ClaimsBySlot = Map<string, { readonly rank: number; readonly what: string }>;
/**
 * A bounded sample of one sender's asserted values, waiting to be written to the trace. It keeps the values
 * whose subject names have the lowest hashes. `last` is the next one to be evicted, or null until the sample
 * is full.
 */
type PendingClaims = {
  readonly claimsBySlot: ClaimsBySlot;
  last: { readonly slot: string; readonly rank: number } | null;
};

/**
 * Records a sample of the values that peers assert in unsigned messages, such as a vote in one term.
 * Comparing two nodes' samples can reveal equivocation. All nodes sample the same subjects, so that their
 * samples overlap.
 */
export class UnsignedClaimSampler {
  private readonly waiting = new Map<NodeId, PendingClaims>();
  private readonly reported = new Map<NodeId, Map<string, string>>();

  /**
   * Adds the values that a sender asserted in an unsigned message to the sample. Values that cannot be
   * included are never computed.
   */
  add(from: NodeId, claims: readonly LazyClaim[]): void {
    if (claims.length === 0) return;
    let waiting = this.waiting.get(from);
    if (waiting === undefined) {
      if (this.waiting.size >= maxSenders) return;
      waiting = { claimsBySlot: new Map(), last: null };
      this.waiting.set(from, waiting);
    }
    for (const { slot, what } of claims) {
      const rank = rankOf(slot);
      const { claimsBySlot, last } = waiting;
      if (last !== null && last.rank <= rank) continue;
      const content = what();
      if (slot.length > maxClaimLength || content.length > maxClaimLength) continue;
      if (this.reported.get(from)?.get(slot) === content) continue;
      if (last !== null) claimsBySlot.delete(last.slot);
      claimsBySlot.set(slot, { rank, what: content });
      waiting.last = claimsBySlot.size >= maxUnsignedClaimsPerEvent ? highestRanked(claimsBySlot) : null;
    }
  }

  /** Empties the buffer of values that peers have asserted, and returns them as trace events. */
  drain(): Extract<TraceEventBody, { type: 'claims' }>[] {
    const bodies: Extract<TraceEventBody, { type: 'claims' }>[] = [];
    for (const [from, { claimsBySlot }] of this.waiting) {
      const claims = [...claimsBySlot].map(([slot, { what }]) => [slot, what] as const);
      if (claims.length > 0) bodies.push({ type: 'claims', from, claims });
      this.remember(from, claims);
    }
    this.waiting.clear();
    return bodies;
  }

  private remember(from: NodeId, claims: readonly (readonly [string, string])[]): void {
    const reported = this.reported.get(from) ?? new Map<string, string>();
    this.reported.delete(from);
    this.reported.set(from, reported);
    for (const [slot, what] of claims) {
      reported.delete(slot);
      reported.set(slot, what);
      evictOldest(reported, maxRememberedClaims);
    }
    evictOldest(this.reported, maxSenders);
  }
}

/**
 * Hashes the name of a subject (slot) with FNV-1a. Sampling by this hash makes every node choose the same
 * subjects.
 */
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
