import type { NodeId } from '@quorate/shared/core';
import { minLinksPerTab } from '../tabs/link-limits.js';

/** The number of neighbours in a full HyParView active view. */
const fullViewSize = 5;
/**
 * How long a tab may have too few connections before it opens extra ones, in real ms. An extra connection
 * gets the same time to open.
 */
const graceMs = 10_000;
const graceMsPerTab = 1_000;
/** How long a tab must have a full set of other links before it releases its extra ones, in real ms. */
const releaseAfterMs = 30_000;

export type TabConnectivitySnapshot = {
  /** All present tabs except this one. */
  readonly present: ReadonlySet<NodeId>;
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
export class SpareLinkSelector {
  #held: ReadonlySet<NodeId> = new Set();
  #shortSinceMs: number | null = null;
  #fullSinceMs: number | null = null;

  /** Returns the tabs to link to in addition to the overlay's neighbours. */
  choose(seen: TabConnectivitySnapshot): ReadonlySet<NodeId> {
    const { present, linked, countOf, nowMs } = seen;
    const waitMs = Math.max(graceMs, graceMsPerTab * present.size);
    const isEnough = linked.size >= Math.min(minLinksPerTab, present.size);
    this.#held = new Set([...this.#held].filter((node) => present.has(node)));
    const others = [...linked].filter((node) => !this.#held.has(node));
    if (isEnough) this.#shortSinceMs = null;
    else this.#shortSinceMs ??= nowMs;
    // The links of refused neighbour requests linger for a while, and must not displace the spare ones.
    this.#fullSinceMs = others.length >= fullViewSize ? (this.#fullSinceMs ?? nowMs) : null;
    // Keep a spare link if the other end would have too few links without it.
    if (this.#fullSinceMs !== null && nowMs - this.#fullSinceMs >= releaseAfterMs)
      this.#held = new Set([...this.#held].filter((node) => countOf(node) <= minLinksPerTab));
    else if (this.#shortSinceMs !== null && nowMs - this.#shortSinceMs >= waitMs) {
      this.#shortSinceMs = nowMs;
      this.#held = this.#refill(seen);
    }
    return this.#held;
  }

  /**
   * Keeps the spare links that are up and replaces the rest, preferring tabs that have few links themselves.
   */
  #refill({ present, linked, countOf }: TabConnectivitySnapshot): ReadonlySet<NodeId> {
    const stored = [...this.#held].filter((node) => linked.has(node));
    const candidates = [...present]
      .filter((node) => !linked.has(node) && !this.#held.has(node))
      .map((node) => ({ node, links: countOf(node) }))
      .sort((a, b) => a.links - b.links);
    const chosen = candidates.slice(0, minLinksPerTab - linked.size).map(({ node }) => node);
    return new Set([...stored, ...chosen]);
  }
}
