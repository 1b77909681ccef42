import { evictOldest } from '@quorate/shared/core';

const MAX_PEERS = 256;

/**
 * Token bucket settings for one peer: the burst size and the refill rate per second. If the byte limits are
 * omitted, only messages are counted.
 */
export type RateLimits = {
  readonly maxMessages: number;
  readonly messagesPerSecond: number;
  readonly maxBytes?: number;
  readonly bytesPerSecond?: number;
};

type Budget = { messages: number; bytes: number; atMs: number };

/**
 * A per-peer token bucket rate limiter. It stops any one peer from flooding other tabs' links or triggering
 * unlimited replies.
 */
export class PeerRateLimiter {
  readonly #limits: RateLimits;
  readonly #budgets = new Map<string, Budget>();

  constructor(limits: RateLimits) {
    this.#limits = limits;
  }

  /**
   * Deducts one message of the given size from the peer's budget. Returns false if the budget is
   * insufficient.
   */
  tryConsume(peer: string, nowMs: number, bytes = 0): boolean {
    const budget = this.#refill(peer, nowMs);
    if (budget.messages < 1 || budget.bytes < bytes) return false;
    budget.messages -= 1;
    budget.bytes -= bytes;
    return true;
  }

  /** Returns true if the peer currently has no message tokens left. */
  isExhausted(peer: string, nowMs: number): boolean {
    return this.#refill(peer, nowMs).messages < 1;
  }

  #refill(peer: string, nowMs: number): Budget {
    const { maxMessages, messagesPerSecond, maxBytes = 0, bytesPerSecond = 0 } = this.#limits;
    const budget = this.#budgets.get(peer) ?? { messages: maxMessages, bytes: maxBytes, atMs: nowMs };
    const seconds = Math.max(0, nowMs - budget.atMs) / 1_000;
    budget.messages = Math.min(maxMessages, budget.messages + seconds * messagesPerSecond);
    budget.bytes = Math.min(maxBytes, budget.bytes + seconds * bytesPerSecond);
    budget.atMs = nowMs;
    // Reinsert the entry so that the least recently active peer is evicted first. The limit exceeds the
    // number of links.
    this.#budgets.delete(peer);
    this.#budgets.set(peer, budget);
    evictOldest(this.#budgets, MAX_PEERS);
    return budget;
  }
}
