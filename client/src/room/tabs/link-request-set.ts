import type { NodeId } from '@quorate/shared/core';
import type { Mesh } from '../../net/index.js';

/** An open link is released only after it has been unwanted for this many real ms. */
export const unusedLinkLingerMs = 10_000;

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

  /** Replaces the set of wanted links. An unwanted link that is not up is released immediately. */
  set(requested: ReadonlySet<NodeId>, isUp: (peer: NodeId) => boolean, nowMs: number): void {
    for (const peer of requested) {
      if (!this.#held.has(peer)) this.#mesh.want(peer, this.#owner);
      this.#held.set(peer, null);
    }
    for (const [peer, sinceMs] of this.#held) {
      if (requested.has(peer)) continue;
      if (!isUp(peer)) this.#release(peer);
      else if (sinceMs === null) this.#held.set(peer, nowMs);
    }
    this.#releaseExpired(isUp, nowMs);
  }

  #releaseExpired(isUp: (peer: NodeId) => boolean, nowMs: number): void {
    const requested = [...this.#held].flatMap(([peer, sinceMs]) => (sinceMs === null ? [peer] : []));
    // Keep the old links until at least half of the wanted ones are up.
    if (2 * requested.filter(isUp).length < requested.length) return;
    for (const [peer, sinceMs] of this.#held)
      if (sinceMs !== null && nowMs - sinceMs >= unusedLinkLingerMs) this.#release(peer);
  }

  #release(peer: NodeId): void {
    this.#held.delete(peer);
    this.#mesh.release(peer, this.#owner);
  }
}
