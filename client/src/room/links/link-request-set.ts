import type { NodeId } from '@quorate/shared/core';
import type { Mesh } from '../../net/index.js';
import { unusedLinkLingerMs } from '../tabs/link-limits.js';

const minLingerMs = 250;

/**
 * The set of peer connections that one component has requested. A connection that is no longer wanted stays
 * open for a while, until its replacements are up.
 */
export class LinkRequestSet {
  readonly #mesh: Pick<Mesh, 'want' | 'release'>;
  readonly #owner: string;
  /** For each held link, the time since which it has been unwanted, or null if it is still wanted. */
  readonly #held = new Map<NodeId, number | null>();

  constructor(mesh: Pick<Mesh, 'want' | 'release'>, owner: string) {
    this.#mesh = mesh;
    this.#owner = owner;
  }

  /**
   * Replaces the set of wanted links. A link that is no longer wanted is released at once if it is not up,
   * and otherwise after a delay. If more than `maxLingering` links are waiting, the oldest are released
   * early.
   */
  set(
    requested: ReadonlySet<NodeId>,
    isUp: (peer: NodeId) => boolean,
    nowMs: number,
    maxLingering = Number.POSITIVE_INFINITY,
  ): void {
    for (const peer of requested) {
      if (!this.#held.has(peer)) this.#mesh.want(peer, this.#owner);
      this.#held.set(peer, null);
    }
    for (const [peer, sinceMs] of this.#held) {
      if (requested.has(peer)) continue;
      if (!isUp(peer)) this.#release(peer);
      else if (sinceMs === null) this.#held.set(peer, nowMs);
    }
    this.#releaseExpired(isUp, nowMs, maxLingering);
  }

  #releaseExpired(isUp: (peer: NodeId) => boolean, nowMs: number, maxLingering: number): void {
    const requested = [...this.#held].flatMap(([peer, sinceMs]) => (sinceMs === null ? [peer] : []));
    // Keep the old links until at least half of the wanted ones are up.
    if (2 * requested.filter(isUp).length < requested.length) return;
    const lingering = [...this.#held].flatMap(([peer, sinceMs]) =>
      sinceMs === null ? [] : { peer, sinceMs },
    );
    const surplus = lingering.toSorted((a, b) => b.sinceMs - a.sinceMs).slice(maxLingering);
    // The last messages on a link that has only just become unwanted may still be queued.
    for (const link of lingering)
      if (nowMs - link.sinceMs >= (surplus.includes(link) ? minLingerMs : unusedLinkLingerMs))
        this.#release(link.peer);
  }

  #release(peer: NodeId): void {
    this.#held.delete(peer);
    this.#mesh.release(peer, this.#owner);
  }
}
