import { KeyedTokenBuckets } from '@quorate/shared/core';
import type { SignalRoute } from '../types.js';

/**
 * The rate limit on one peer's connection attempts. A correct peer backs off, so it never reaches the limit.
 */
const LIMIT_PER_PEER = { burst: 32, perSecond: 1 } as const;
const LIMIT_PER_FORWARDER = { burst: 48, perSecond: 1 } as const;
/**
 * The combined rate limit on connection attempts forwarded by all neighbours, since an attacker can use them
 * all. An unauthenticated attempt ends within 25 s, so at most 96 + 2 × 25 = 146 are in the peer table at
 * once.
 */
const LIMIT_FOR_ALL_FORWARDERS = { burst: 96, perSecond: 2 } as const;

/** Limits the rate at which other tabs' signals make this tab open connections. */
export class AttemptLimiter {
  readonly #peers = new KeyedTokenBuckets(LIMIT_PER_PEER);
  readonly #forwarders = new KeyedTokenBuckets(LIMIT_PER_FORWARDER);
  readonly #allForwarders = new KeyedTokenBuckets(LIMIT_FOR_ALL_FORWARDERS);

  /** Returns false if the attempt exceeds a limit. `isWanted` is true if this tab has requested the link itself. */
  tryConsume(peer: string, route: SignalRoute, isWanted: boolean, nowMs: number): boolean {
    // A forwarder can invent any number of peers.
    if (route.by === 'tab' && !isWanted) {
      if (!this.#forwarders.tryConsume(route.tab, nowMs)) return false;
      if (!this.#allForwarders.tryConsume('', nowMs)) return false;
    }
    // Forged signals must not use up the budget for the peer's own signals through the server.
    return this.#peers.tryConsume(`${route.by} ${peer}`, nowMs);
  }
}
