import type { NodeId, Place, RequestId, Standing } from '../../core/index.js';
import { encodeClaim, type Store, storeLimits } from '../../store/index.js';
import type { Cancel, LabClock } from '../lab/lab-clock.js';

/** Number of checks for idle sessions within the shortest session timeout. */
const looksPerSession = 10;

type Silent = {
  readonly lastUse: number;
  readonly sinceMs: number;
  isClaimed: boolean;
  /**
   * The request that submitted the expiry claim. Null before the claim, or if it was rejected immediately.
   */
  request: RequestId | null;
};

/**
 * The checkpoint of `SessionExpiry`: each session's idle state, and the position of the next check in the
 * timer queue.
 */
export type SilenceImage = {
  readonly reign: number;
  readonly silent: readonly (readonly [session: number, Silent])[];
  readonly looks: Place | null;
};

export type SilenceContext = {
  readonly self: NodeId;
  readonly clock: LabClock;
  readonly expiring: Store['expiring'];
  readonly isRemoved: (client: NodeId) => boolean;
  readonly standing: () => Standing;
  /**
   * False under Byzantine fault tolerance, where every server measures idle time and several must make the
   * same claim.
   */
  readonly isLeaderBelieved: boolean;
  /** Submits an expiry claim to the cluster. `done` receives whether it was committed. */
  readonly claim: (operation: Uint8Array, done: (ok: boolean) => void) => RequestId | null;
  /** Attaches `done` to a claim that was pending in a restored checkpoint. */
  readonly hear: (request: RequestId, done: (ok: boolean) => void) => void;
};

/**
 * Measures on this node's clock how long sessions with ephemeral entries or watches have been idle, and
 * submits a claim when one times out. The store expires the session on applying that claim, unless the
 * session was used in between, so the store never depends on a clock. A new leader gives every session its
 * full timeout again, because clients may have been unable to reach a leader.
 */
export class Silence {
  readonly #context: SilenceContext;
  #reign = -1;
  #silent = new Map<number, Silent>();
  #cancel: Cancel | null = null;
  /** When the next check is due; infinite if none is scheduled. */
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(context: SilenceContext) {
    this.#context = context;
  }

  /** Schedules the next check, or brings it forward if a session now has a shorter timeout. Call it whenever the store changes. */
  watch(): void {
    const { clock } = this.#context;
    const afterMs = Math.min(...this.#sessions().map(({ sessionMs }) => sessionMs)) / looksPerSession;
    const dueMs = clock.nowMs() + afterMs;
    if (dueMs >= this.#dueMs) return;
    this.#cancel?.();
    this.#dueMs = dueMs;
    this.#cancel = clock.schedule(afterMs, () => this.#lookAgain());
  }

  image(): SilenceImage {
    const looks = this.#context.clock.placeOf(this.#cancel);
    return { reign: this.#reign, silent: [...this.#silent], looks };
  }

  restore({ reign, silent, looks }: SilenceImage): void {
    const { clock, hear } = this.#context;
    this.#reign = reign;
    this.#silent = new Map(silent);
    for (const one of this.#silent.values())
      if (one.request !== null) hear(one.request, (ok) => this.#claimed(one, ok));
    this.#cancel = looks && clock.resume(looks, () => this.#lookAgain());
    this.#dueMs = looks?.[0] ?? Number.POSITIVE_INFINITY;
  }

  /** Resets all idle times. Called after a clock jump, when they can no longer be trusted. */
  forget(): void {
    this.#silent.clear();
  }

  close(): void {
    this.#cancel?.();
  }

  /** Returns the sessions that can expire. Those of a removed tab get the shortest timeout, whichever one it asked for. */
  #sessions(): ReturnType<Store['expiring']> {
    const { expiring, isRemoved } = this.#context;
    const sessionMs = storeLimits.sessionMs.min;
    return expiring().map((session) => (isRemoved(session.client) ? { ...session, sessionMs } : session));
  }

  #lookAgain(): void {
    this.#cancel = null;
    this.#dueMs = Number.POSITIVE_INFINITY;
    this.#look();
    this.watch();
  }

  #look(): void {
    const { self, clock, standing, isLeaderBelieved } = this.#context;
    const { reign, leader } = standing();
    if (reign !== this.#reign || (isLeaderBelieved && leader !== self)) this.forget();
    this.#reign = reign;
    if (isLeaderBelieved && leader !== self) return;
    const now = clock.nowMs();
    const before = this.#silent;
    this.#silent = new Map();
    for (const { session, lastUse, sessionMs } of this.#sessions()) {
      const known = before.get(session);
      const silent =
        known?.lastUse === lastUse ? known : { lastUse, sinceMs: now, isClaimed: false, request: null };
      this.#silent.set(session, silent);
      if (!silent.isClaimed && now - silent.sinceMs >= sessionMs) this.#claim(session, silent);
    }
  }

  #claim(session: number, silent: Silent): void {
    silent.isClaimed = true;
    const claim = encodeClaim({ session, lastUse: silent.lastUse });
    silent.request = this.#context.claim(claim, (ok) => this.#claimed(silent, ok));
  }

  #claimed(silent: Silent, ok: boolean): void {
    silent.isClaimed = ok;
  }
}
