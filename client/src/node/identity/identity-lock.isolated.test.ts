import { beforeEach, expect, test, vi } from 'vitest';
import { acquireIdentityLock } from './identity-lock.js';

vi.mock('./lease.js', () => ({ incrementLeaseGeneration: async () => 2 }));
vi.mock('./holder-ping.js', () => ({
  respondToPings: () => () => undefined,
  pingLockHolder: () => () => undefined,
}));

beforeEach(() => {
  vi.useFakeTimers();
  return () => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  };
});

/** Stubs the Web Locks API so that each request for the identity lock takes `delayMs` to process. */
function stubLocks(delayMs: number, { isFree }: { readonly isFree: boolean }): void {
  const delay = () => new Promise((resolve) => setTimeout(resolve, delayMs));
  const request = async (name: string, _options: unknown, granted: () => Promise<void>) => {
    if (!name.endsWith('/kim')) return true;
    await delay();
    return isFree ? granted() : new Promise(() => undefined);
  };
  vi.stubGlobal('navigator', { locks: { request, query: delay } });
}

test('a reloaded tab keeps its display name even if the browser is slow to grant the Web Lock for it', async () => {
  stubLocks(20_000, { isFree: true });
  const hold = acquireIdentityLock({ room: 'room', name: 'kim' });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await hold).toMatchObject({ generation: 2 });
});

test('a display name cannot be acquired while a frozen tab holds its lock', async () => {
  stubLocks(1, { isFree: false });
  const hold = acquireIdentityLock({ room: 'room', name: 'kim' });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await hold).toBeNull();
});
