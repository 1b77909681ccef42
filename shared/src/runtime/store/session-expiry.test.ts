import { describe, expect, it } from 'vitest';
import { Scheduler } from '../../core/index.js';
import { storeLimits } from '../../store/index.js';
import type { RequestResult } from '../index.js';
import { ClusterClock } from '../time/cluster-clock.js';
import { SessionExpiry } from './session-expiry.js';

const sessionMs = 10_000;
/** The interval between two checks of a session with that timeout. Idle time counts from the first check. */
const checkMs = sessionMs / 10;

/** Starts session expiry on node `a`, which is the leader, with one idle session of client `z`. */
function start(trustsLeader = true) {
  const scheduler = new Scheduler();
  const cluster = { epoch: 1, leader: 'a', lastUse: 1, removed: '' };
  const claims: ((result: RequestResult) => void)[] = [];
  const expiry = new SessionExpiry({
    run: {
      node: { self: 'a' },
      localClock: new ClusterClock(scheduler.clock(() => true)),
      authorisation: { isRemoved: (client) => client === cluster.removed },
    },
    loop: { leadershipStatus: () => ({ role: 'server', epoch: cluster.epoch, leader: cluster.leader }) },
    stores: {
      committed: {
        expirableSessions: () => [{ session: 1, client: 'z', lastUse: cluster.lastUse, sessionMs }],
      },
    },
    requests: { request: (_kind, _operation, done) => claims.push(done) },
    trustsLeader,
  });
  expiry.scheduleCheck();
  /** Advances the clock and returns the number of claims so far. */
  const claimsAfter = (ms: number): number => {
    scheduler.advanceTo(scheduler.nowMs + ms);
    return claims.length;
  };
  return { expiry, cluster, claims, claimsAfter };
}

describe('session expiry', () => {
  it('claims an idle session once, and again only if that claim is not committed', () => {
    const { claims, claimsAfter } = start();
    expect([claimsAfter(checkMs + sessionMs - 1), claimsAfter(1), claimsAfter(sessionMs)]).toEqual([0, 1, 1]);
    claims[0]?.({ ok: false, error: 'timeout' });
    expect(claimsAfter(checkMs)).toBe(2);
  });

  it.each<[string, (started: ReturnType<typeof start>) => unknown]>([
    ['the session is used', ({ cluster }) => (cluster.lastUse += 1)],
    ['the epoch changes', ({ cluster }) => (cluster.epoch += 1)],
    ['the clock jumps', ({ expiry }) => expiry.reset()],
  ])('restarts the timeout when %s', (_, interrupt) => {
    const started = start();
    started.claimsAfter(sessionMs);
    interrupt(started);
    expect([started.claimsAfter(sessionMs), started.claimsAfter(checkMs)]).toEqual([0, 1]);
  });

  it.each([
    ['is left to the leader under crash faults', true, 0],
    ['is claimed by backups too under Byzantine faults', false, 1],
  ])('%s', (_, trustsLeader, count) => {
    const { cluster, claimsAfter } = start(trustsLeader);
    cluster.leader = 'b';
    expect(claimsAfter(2 * sessionMs)).toBe(count);
  });

  it('gives the session of a removed client the minimum timeout', () => {
    const { expiry, cluster, claimsAfter } = start();
    cluster.removed = 'z';
    expiry.scheduleCheck();
    expect(claimsAfter(1.2 * storeLimits.sessionMs.min)).toBe(1);
  });

  it('is not postponed by frequent changes to the store', () => {
    const { expiry, claimsAfter } = start();
    for (let ms = 0; ms < checkMs + sessionMs; ms += checkMs / 2) {
      expiry.scheduleCheck();
      claimsAfter(checkMs / 2);
    }
    expect(claimsAfter(0)).toBe(1);
  });

  it('claims nothing after it is closed, even if a check was rescheduled', () => {
    const { expiry, cluster, claimsAfter } = start();
    cluster.removed = 'z';
    expiry.scheduleCheck();
    expiry.close();
    expect(claimsAfter(2 * sessionMs)).toBe(0);
  });
});
