import type { NodeId } from '@quorate/shared/core';

/**
 * The minimum number of links that a tab should have. With fewer it could lose them all at once and, without
 * the server, be unable to reconnect.
 */
export const linksMin = 4;
/** The size of a full active view in the overlay. */
const linksPlenty = 5;
/**
 * How long the overlay gets to fill its view, or a link to come up, before spare links are chosen. In real
 * ms.
 */
const patienceMs = 10_000;
const patienceMsATab = 1_000;

export type LinksSeen = {
  /** All present tabs except this one. */
  readonly here: ReadonlySet<NodeId>;
  /** The tabs to which this tab has an open link. */
  readonly linked: ReadonlySet<NodeId>;
  /** Returns the number of links that a tab reports having. */
  readonly countOf: (node: NodeId) => number;
  readonly nowMs: number;
};

/**
 * Chooses extra links for a tab that has too few. HyParView rejects neighbour requests when a view is full,
 * which in a small room can leave a tab with a single neighbour.
 */
export class SpareLinks {
  #held: ReadonlySet<NodeId> = new Set();
  #shortSinceMs: number | null = null;

  /** Returns the tabs to link to in addition to the overlay's neighbours. */
  choose(seen: LinksSeen): ReadonlySet<NodeId> {
    const { here, linked, countOf, nowMs } = seen;
    const patience = Math.max(patienceMs, patienceMsATab * here.size);
    const isEnough = linked.size >= Math.min(linksMin, here.size);
    this.#held = new Set([...this.#held].filter((node) => here.has(node)));
    const others = [...linked].filter((node) => !this.#held.has(node));
    if (isEnough) this.#shortSinceMs = null;
    else this.#shortSinceMs ??= nowMs;
    // Keep a spare link if the other end would have too few links without it.
    if (others.length >= linksPlenty)
      this.#held = new Set([...this.#held].filter((node) => countOf(node) <= linksMin));
    else if (this.#shortSinceMs !== null && nowMs - this.#shortSinceMs >= patience) {
      this.#shortSinceMs = nowMs;
      this.#held = this.#refill(seen);
    }
    return this.#held;
  }

  /**
   * Keeps the spare links that are up and replaces the rest, preferring tabs that have few links themselves.
   */
  #refill({ here, linked, countOf }: LinksSeen): ReadonlySet<NodeId> {
    const kept = [...this.#held].filter((node) => linked.has(node));
    const candidates = [...here]
      .filter((node) => !linked.has(node) && !this.#held.has(node))
      .map((node) => ({ node, links: countOf(node) }))
      .sort((a, b) => a.links - b.links);
    const chosen = candidates.slice(0, linksMin - linked.size).map(({ node }) => node);
    return new Set([...kept, ...chosen]);
  }
}
