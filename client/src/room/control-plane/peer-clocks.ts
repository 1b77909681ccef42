import { evictOldest, type NodeId } from '@quorate/shared/core';
import type { Scheduler } from '../../net/index.js';
import { maxTabs } from '../tabs/roster.js';

/**
 * Expresses deadlines in other tabs' monotonic clocks, so that a receiver can ignore a request whose sender has given up.
 * Wall clocks cannot serve, because phones disagree about them.
 *
 * An estimate errs on the early side. A receiver that finds a request expired replies with its time, and a sender that
 * is still waiting asks again.
 */
export class PeerClocks {
  readonly #scheduler: Pick<Scheduler, 'now'>;
  /** For each peer, a lower bound of its time minus this page's. */
  readonly #offsetsMs = new Map<NodeId, number>();

  constructor(scheduler: Pick<Scheduler, 'now'>) {
    this.#scheduler = scheduler;
  }

  /** Records the time that a peer has just reported. */
  record(peer: NodeId, peerNowMs: number): void {
    this.#offsetsMs.set(peer, peerNowMs - this.#scheduler.now());
    evictOldest(this.#offsetsMs, maxTabs);
  }

  /** Converts a deadline to a peer's clock. Returns one that has passed if the peer has not reported its time yet. */
  convert(peer: NodeId, deadlineMs: number): number {
    const offsetMs = this.#offsetsMs.get(peer);
    return offsetMs === undefined ? -1 : deadlineMs + offsetMs;
  }

  /** Call it when a link ends. The peer's next page has another clock. */
  forget(peer: NodeId): void {
    this.#offsetsMs.delete(peer);
  }
}
