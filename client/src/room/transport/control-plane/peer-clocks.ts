import { evictOldest, type NodeId } from '@quorate/protocols/core';
import type { Scheduler } from '../../../net/index.js';
import { maxTabs } from '../../members/index.js';

/** The tolerated error in a sender's estimate of this page's clock, in ms. */
const toleranceMs = 500;

/** When a request expires on a monotonic clock, and the longest time that its sender waits. */
type Deadline = { readonly atMs: number; readonly timeoutMs: number };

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
  convert(peer: NodeId, { atMs, timeoutMs }: Deadline): Deadline {
    const offsetMs = this.#offsetsMs.get(peer);
    return { atMs: offsetMs === undefined ? -1 : atMs + offsetMs, timeoutMs };
  }

  /** Returns whether the sender of a request may have stopped waiting. */
  isExpired({ atMs, timeoutMs }: Deadline): boolean {
    const leftMs = atMs - this.#scheduler.now();
    // A deadline that is too far ahead means that this page's clock has stopped during a sleep.
    return leftMs < 0 || leftMs > timeoutMs + toleranceMs;
  }

  /** Call it when a link ends. The peer's next page has another clock. */
  forget(peer: NodeId): void {
    this.#offsetsMs.delete(peer);
  }
}
