import type { NodeId } from '../../core/index.js';

/** A token bucket that holds `perSecond` tokens and refills at that rate in cluster time. */
class TokenBucket {
  private readonly perSecond: number;
  private left: number;
  private lastMs: number;

  constructor(perSecond: number, lastMs: number, left = perSecond) {
    this.perSecond = perSecond;
    this.left = left;
    this.lastMs = lastMs;
  }

  checkpoint(): readonly [lastMs: number, left: number] {
    return [this.lastMs, this.left];
  }

  /** Consumes one token, or returns false if none is left. */
  tryConsume(nowMs: number): boolean {
    const earned = (Math.max(0, nowMs - this.lastMs) / 1_000) * this.perSecond;
    this.left = Math.min(this.perSecond, this.left + earned);
    this.lastMs = nowMs;
    if (this.left < 1) return false;
    this.left -= 1;
    return true;
  }
}

/** Each node's remaining tokens and the time of its last refill. */
export type RateLimiterCheckpoint = readonly (readonly [node: NodeId, lastMs: number, left: number])[];

/** A token bucket per node, so that one node cannot use up the budget of another. */
export class PerNodeRateLimiter {
  private readonly perSecond: number;
  private readonly nodes = new Map<NodeId, TokenBucket>();

  constructor(perSecond: number) {
    this.perSecond = perSecond;
  }

  checkpoint(): RateLimiterCheckpoint {
    return [...this.nodes].map(([node, tokens]) => [node, ...tokens.checkpoint()] as const);
  }

  restore(checkpoint: RateLimiterCheckpoint): void {
    for (const [node, lastMs, left] of checkpoint)
      this.nodes.set(node, new TokenBucket(this.perSecond, lastMs, left));
  }

  /**
   * Consumes one of the node's tokens, or returns false if none is left. The caller must bound the number of
   * nodes.
   */
  tryConsume(node: NodeId, nowMs: number): boolean {
    const tokens = this.nodes.get(node) ?? new TokenBucket(this.perSecond, nowMs);
    this.nodes.set(node, tokens);
    return tokens.tryConsume(nowMs);
  }
}
