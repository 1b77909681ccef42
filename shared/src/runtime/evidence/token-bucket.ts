import type { NodeId } from '../../core/index.js';

/** A token bucket that holds `perSecond` tokens and refills at that rate in cluster time. */
class TokenBucket {
  private readonly perSecond: number;
  private left: number;
  private lastMs: number;

  constructor(perSecond: number, lastMs: number) {
    this.perSecond = perSecond;
    this.left = perSecond;
    this.lastMs = lastMs;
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

/** A token bucket per node, so that one node cannot use up the budget of another. */
export class PerNodeRateLimiter {
  private readonly perSecond: number;
  private readonly nodes = new Map<NodeId, TokenBucket>();

  constructor(perSecond: number) {
    this.perSecond = perSecond;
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
