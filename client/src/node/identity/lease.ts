import { loadPreference, savePreference } from '../../preferences.js';
import { isLockHolderAlive, respondToPings } from './holder-ping.js';
import type { IdentityLock, IdentityLockOptions } from './lock-types.js';
import { type IdentityLease, identityDatabase } from './store.js';

/**
 * The lease duration. A hidden tab's timers still run once a second, so a live holder always renews in time.
 */
const leaseMs = 6_000;
const renewEveryMs = 2_000;
const pingTimeoutMs = 300;
const pingIntervalMs = 500;

/**
 * Updates the stored lease on a display name in one IndexedDB transaction. `next` receives the current lease
 * and returns the generation number to write, or null to leave the lease unchanged.
 */
function writeLease<Generation extends number | null>(
  room: string,
  name: string,
  next: (lease: IdentityLease | undefined) => Generation,
  durability: IDBTransactionDurability = 'strict',
): Promise<Generation> {
  return identityDatabase.use(async (database) => {
    const transaction = database.transaction('leases', 'readwrite', { durability });
    const write = async (): Promise<Generation> => {
      const generation = next(await transaction.store.get([room, name]));
      if (generation !== null)
        await transaction.store.put({ room, name, generation, renewedAtMs: Date.now() });
      return generation;
    };
    const [generation] = await Promise.all([write(), transaction.done]);
    return generation;
  });
}

const generationAfter = (lease: IdentityLease | undefined): number => (lease?.generation ?? 0) + 1;

/**
 * Increments and returns the generation number (the fencing token) of the lease on a room and display name.
 * Call it only when the tab that held the lease is known to be gone.
 */
export function incrementLeaseGeneration(room: string, name: string): Promise<number> {
  return writeLease(room, name, generationAfter);
}

/**
 * An `IdentityLock` for browsers without Web Locks. The holder renews a lease in IndexedDB on a timer and
 * replies to pings. Another tab may take over once the lease has expired and pings go unanswered, or
 * immediately if the holder has released it.
 */
export class LeaseLock implements IdentityLock {
  readonly generation: number;
  readonly #key: string;
  readonly #options: IdentityLockOptions;
  #stopAnswering: () => void;
  #timer: ReturnType<typeof setInterval>;
  #isEnded = false;

  private constructor(key: string, options: IdentityLockOptions, generation: number) {
    this.generation = generation;
    this.#key = key;
    this.#options = options;
    savePreference(releaseKeyOf(key), null);
    this.#stopAnswering = respondToPings(key);
    this.#timer = setInterval(this.#renew, renewEveryMs);
    addEventListener('pagehide', this.#onPageHide);
    addEventListener('pageshow', this.#onPageShow);
    document.addEventListener('freeze', this.#onFreeze);
    document.addEventListener('resume', this.#onResume);
    document.addEventListener('visibilitychange', this.#renew);
  }

  static async acquire(key: string, options: IdentityLockOptions): Promise<LeaseLock | null> {
    const { room, name, onWaiting } = options;
    let seen: IdentityLease | undefined;
    for (;;) {
      const lease = await identityDatabase.use((database) => database.get('leases', [room, name]));
      if (lease !== undefined && !wasReleased(key, lease.generation)) {
        // If the lease was renewed while waiting, its holder is alive even though it did not reply.
        const isAlive = seen?.generation === lease.generation && seen.renewedAtMs !== lease.renewedAtMs;
        if (isAlive || (await isLockHolderAlive(key, pingTimeoutMs))) return null;
        seen = lease;
        const remainingMs = lease.renewedAtMs + leaseMs - Date.now();
        // If the clock was set back, do not wait longer than one lease.
        if (remainingMs > 0 && remainingMs <= leaseMs) {
          onWaiting?.(remainingMs);
          await new Promise((resolve) => setTimeout(resolve, Math.min(pingIntervalMs, remainingMs)));
          continue;
        }
      }
      // Compare and swap: take over only if the lease is unchanged since it was read.
      const generation = await writeLease(room, name, (found) =>
        found?.generation === lease?.generation && found?.renewedAtMs === lease?.renewedAtMs
          ? generationAfter(found)
          : null,
      );
      if (generation !== null) return new LeaseLock(key, options, generation);
    }
  }

  release(): void {
    if (this.#isEnded) return;
    this.#end();
    this.#markReleased();
  }

  #end(): void {
    this.#isEnded = true;
    this.#onFreeze();
    removeEventListener('pagehide', this.#onPageHide);
    removeEventListener('pageshow', this.#onPageShow);
    document.removeEventListener('freeze', this.#onFreeze);
    document.removeEventListener('resume', this.#onResume);
    document.removeEventListener('visibilitychange', this.#renew);
  }

  /** Records the release in localStorage, because asynchronous work may not complete in an unloading page. */
  #markReleased(): void {
    savePreference(releaseKeyOf(this.#key), String(this.generation));
  }

  /**
   * Stops replying to other tabs' pings when the browser freezes this page. Chromium still delivers messages
   * to a frozen page, so the page would otherwise appear to be alive.
   */
  readonly #onFreeze = (): void => {
    clearInterval(this.#timer);
    this.#stopAnswering();
  };

  /** On resume, immediately checks whether this tab still holds the lease. */
  readonly #onResume = (): void => {
    this.#onFreeze();
    this.#stopAnswering = respondToPings(this.#key);
    this.#timer = setInterval(this.#renew, renewEveryMs);
    this.#renew();
  };

  readonly #onPageHide = (): void => {
    this.#onFreeze();
    this.#markReleased();
  };

  readonly #onPageShow = (event: PageTransitionEvent): void => {
    if (!event.persisted) return;
    // The page has returned from the back/forward cache. Undo the release unless another tab has already
    // taken over.
    if (wasReleased(this.#key, this.generation)) savePreference(releaseKeyOf(this.#key), null);
    this.#onResume();
  };

  readonly #renew = (): void => {
    const { room, name } = this.#options;
    const stop = (): void => {
      if (this.#isEnded) return;
      this.#end();
      this.#options.onSuperseded?.();
    };
    // A missing lease means that site data was cleared, so no other tab holds it.
    const renewed = (lease: IdentityLease | undefined) =>
      (lease?.generation ?? this.generation) === this.generation ? this.generation : null;
    writeLease(room, name, renewed, 'default').then(
      (stored) => (stored === null ? stop() : undefined),
      // A phone that wakes up aborts pending transactions. This is safe: pings are still answered, and no
      // other tab can write to this node's disk.
      (cause: unknown) => console.warn('Could not renew this tab’s name lease; retrying:', cause),
    );
  };
}

const releaseKeyOf = (key: string): string => `${key}/released`;

/** Returns true if the holder of that generation has released its lease. */
function wasReleased(key: string, generation: number): boolean {
  return loadPreference(releaseKeyOf(key)) === String(generation);
}
