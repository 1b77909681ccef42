import { retryOnce, withTimeout } from '../../browser/index.js';
import { pingLockHolder, respondToPings } from './holder-ping.js';
import { incrementLeaseGeneration, LeaseLock } from './lease.js';
import type { IdentityLock, IdentityLockOptions } from './lock-types.js';

/**
 * How long to wait for the lock of a holder that does not reply to pings. A closed tab's lock is released
 * within 100 ms, or within seconds on an overloaded machine. A frozen tab keeps it for longer.
 */
const lockWaitMs = 6_000;
const waitingReportIntervalMs = 500;

/** Acquires the lock for a room and name. Resolves to null if a live tab holds it. */
export async function acquireIdentityLock(options: IdentityLockOptions): Promise<IdentityLock | null> {
  const { room, name } = options;
  const key = keyOf(room, name);
  if (!(await hasLocks())) return LeaseLock.acquire(key, options);
  const unlock = await lock(key, options);
  if (unlock === null) return null;
  const generation = await incrementLeaseGeneration(room, name);
  const stopAnswering = respondToPings(key);
  const release = (): void => {
    stopAnswering();
    unlock();
  };
  return { generation, release };
}

let locksSupported: Promise<boolean> | undefined;

/**
 * Resolves to whether Web Locks work. They are missing over plain HTTP, and some browsers refuse even an
 * uncontended lock.
 */
function hasLocks(): Promise<boolean> {
  const own = crypto.getRandomValues(new Uint32Array(4)).join();
  locksSupported ??= withTimeout((async () => navigator.locks.request(`quorate/${own}`, () => true))()).catch(
    () => false,
  );
  return locksSupported;
}

function keyOf(room: string, name: string): string {
  return `quorate/${room}/${name}`;
}

/**
 * Resolves to a predicate for whether a live tab of this browser holds a given room and name. Without Web
 * Locks, the predicate always returns false.
 */
export async function queryHeldIdentities(): Promise<(room: string, name: string) => boolean> {
  if (!(await hasLocks())) return () => false;
  const { held = [] } = await retryOnce(() => navigator.locks.query());
  const keys = new Set(held.map((lock) => lock.name));
  return (room, name) => keys.has(keyOf(room, name));
}

/** Requests the Web Lock. Resolves to a function that releases it, or to null if a live tab holds it. */
function lock(key: string, { onWaiting }: IdentityLockOptions): Promise<(() => void) | null> {
  return new Promise((resolve, reject) => {
    const abort = new AbortController();
    const end = (): void => {
      clearTimeout(timer);
      clearInterval(progressTimer);
      stopAsking();
    };
    // Resolve here rather than on the request's rejection: in Chromium, a request that is aborted early may
    // never settle.
    const giveUp = (): void => {
      end();
      abort.abort();
      resolve(null);
    };
    const held = (): Promise<void> => {
      end();
      if (abort.signal.aborted) return Promise.resolve();
      return new Promise((release) => resolve(release));
    };
    const stopAsking = pingLockHolder(key, giveUp);
    // The browser processes lock requests in order, so a free lock is granted before this query returns, however slow the device is.
    const timer = setTimeout(() => navigator.locks.query().then(giveUp, giveUp), lockWaitMs);
    const untilMs = performance.now() + lockWaitMs;
    const progressTimer = setInterval(
      () => onWaiting?.(Math.max(0, untilMs - performance.now())),
      waitingReportIntervalMs,
    );
    navigator.locks.request(key, { signal: abort.signal }, held).catch((error: unknown) => {
      end();
      reject(error);
    });
  });
}
