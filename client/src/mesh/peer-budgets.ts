import { forgetOldest } from '@quorate/shared/core';

const PEERS_MAX = 256;

/**
 * Token bucket settings for one peer: the burst size and the refill rate per second. If the byte limits are
 * omitted, only messages are counted.
 */
export type BudgetLimits = {
  readonly messagesMax: number;
  readonly messagesPerSecond: number;
  readonly bytesMax?: number;
  readonly bytesPerSecond?: number;
};

type Budget = { messages: number; bytes: number; atMs: number };

/**
 * A per-peer token bucket rate limiter. It stops any one peer from flooding other tabs' links or triggering
 * unlimited replies.
 */
export class PeerBudgets {
  readonly #limits: BudgetLimits;
  readonly #budgets = new Map<string, Budget>();

  constructor(limits: BudgetLimits) {
    this.#limits = limits;
  }

  /**
   * Deducts one message of the given size from the peer's budget. Returns false if the budget is
   * insufficient.
   */
  spend(peer: string, nowMs: number, bytes = 0): boolean {
    const budget = this.#refill(peer, nowMs);
    if (budget.messages < 1 || budget.bytes < bytes) return false;
    budget.messages -= 1;
    budget.bytes -= bytes;
    return true;
  }

  /** Returns true if the peer currently has no message tokens left. */
  isSpent(peer: string, nowMs: number): boolean {
    return this.#refill(peer, nowMs).messages < 1;
  }

  #refill(peer: string, nowMs: number): Budget {
    const { messagesMax, messagesPerSecond, bytesMax = 0, bytesPerSecond = 0 } = this.#limits;
    const budget = this.#budgets.get(peer) ?? { messages: messagesMax, bytes: bytesMax, atMs: nowMs };
    const seconds = Math.max(0, nowMs - budget.atMs) / 1_000;
    budget.messages = Math.min(messagesMax, budget.messages + seconds * messagesPerSecond);
    budget.bytes = Math.min(bytesMax, budget.bytes + seconds * bytesPerSecond);
    budget.atMs = nowMs;
    // Reinsert the entry so that the least recently active peer is evicted first. The limit exceeds the
    // number of links.
    this.#budgets.delete(peer);
    this.#budgets.set(peer, budget);
    forgetOldest(this.#budgets, PEERS_MAX);
    return budget;
  }
}
