import { encodeSessionExpiryClaim, type Store, storeLimits } from '../../store/index.js';
import type { ProcessLoop } from '../process-loop.js';
import type { RunServices } from '../run-services.js';
import type { CancelCallback } from '../time/cluster-clock.js';
import type { UserRequests } from '../user-requests.js';

/** Number of checks for idle sessions within the shortest session timeout. */
const checksPerTimeout = 10;

type IdleSession = {
  readonly lastUse: number;
  readonly sinceMs: number;
  isClaimed: boolean;
};

type SessionExpiryDependencies = {
  readonly run: Pick<RunServices, 'localClock'> & {
    readonly node: Pick<RunServices['node'], 'self'>;
    readonly authorisation: Pick<RunServices['authorisation'], 'isRemoved'>;
  };
  readonly loop: Pick<ProcessLoop, 'leadershipStatus'>;
  readonly stores: { readonly committed: Pick<Store, 'expirableSessions'> };
  readonly requests: Pick<UserRequests, 'request'>;
  /**
   * Whether the leader alone decides that a session has timed out. False under Byzantine fault tolerance,
   * where every server measures idle time and several must agree.
   */
  readonly trustsLeader: boolean;
};

/**
 * Expires idle client sessions. When a session times out on this node's clock, the node submits a log command
 * to expire it, so the replicated store never depends on a clock. The store ignores the command if the
 * session was used in the meantime.
 *
 * Only sessions with ephemeral entries or watches expire. A new leader restarts all timeouts, because clients
 * may have been unable to reach a leader.
 */
export class SessionExpiry {
  private readonly context: SessionExpiryDependencies;
  private epoch = -1;
  private idleSessions = new Map<number, IdleSession>();
  private cancel: CancelCallback | null = null;
  /** The time at which sessions are next checked for idleness. Infinite if no check is scheduled. */
  private dueMs = Number.POSITIVE_INFINITY;

  constructor(context: SessionExpiryDependencies) {
    this.context = context;
  }

  /**
   * Schedules the next check, or brings it forward if a session now has a shorter timeout. Call it whenever
   * the store changes.
   */
  scheduleCheck(): void {
    const clock = this.context.run.localClock;
    const afterMs = Math.min(...this.sessions().map(({ sessionMs }) => sessionMs)) / checksPerTimeout;
    const dueMs = clock.nowMs() + afterMs;
    if (dueMs >= this.dueMs) return;
    this.cancel?.();
    this.dueMs = dueMs;
    this.cancel = clock.schedule(afterMs, () => this.onCheckTimer());
  }

  /** Resets all idle times. Called after a clock jump, when they can no longer be trusted. */
  reset(): void {
    this.idleSessions.clear();
  }

  close(): void {
    this.cancel?.();
  }

  /**
   * Returns the sessions that can expire. If a session's client has been removed from the room, the session
   * gets the minimum timeout instead of the one it requested.
   */
  private sessions(): ReturnType<Store['expirableSessions']> {
    const { stores, run } = this.context;
    const sessionMs = storeLimits.sessionMs.min;
    return stores.committed
      .expirableSessions()
      .map((session) => (run.authorisation.isRemoved(session.client) ? { ...session, sessionMs } : session));
  }

  private onCheckTimer(): void {
    this.cancel = null;
    this.dueMs = Number.POSITIVE_INFINITY;
    this.check();
    this.scheduleCheck();
  }

  private check(): void {
    const { run, loop, trustsLeader } = this.context;
    const { self } = run.node;
    const { epoch, leader } = loop.leadershipStatus();
    if (epoch !== this.epoch || (trustsLeader && leader !== self)) this.reset();
    this.epoch = epoch;
    if (trustsLeader && leader !== self) return;
    const now = run.localClock.nowMs();
    const before = this.idleSessions;
    this.idleSessions = new Map();
    for (const { session, lastUse, sessionMs } of this.sessions()) {
      const known = before.get(session);
      const idle = known?.lastUse === lastUse ? known : { lastUse, sinceMs: now, isClaimed: false };
      this.idleSessions.set(session, idle);
      if (!idle.isClaimed && now - idle.sinceMs >= sessionMs) this.claim(session, idle);
    }
  }

  private claim(session: number, idle: IdleSession): void {
    idle.isClaimed = true;
    const claim = encodeSessionExpiryClaim({ session, lastUse: idle.lastUse });
    this.context.requests.request('propose', claim, ({ ok }) => {
      idle.isClaimed = ok;
    });
  }
}
