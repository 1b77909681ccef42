import { DiskError } from '@quorate/runtime';
import { beforeEach, expect, test, vi } from 'vitest';
import { openDisk } from './open.js';
import { hasStoredDisk } from './stored-disks.js';

const indexedDb = vi.hoisted(() => ({ hasDisk: false }));
vi.mock('./database.js', () => ({ hasIndexedDbDisk: async () => indexedDb.hasDisk }));
vi.mock('./indexeddb.js', () => ({ openIndexedDbDisk: async () => ({ kind: 'indexeddb' }) }));
vi.mock('./defer.js', () => ({ defer: queueMicrotask }));

beforeEach(() => {
  indexedDb.hasDisk = false;
  vi.useFakeTimers();
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('FileSystemFileHandle', { prototype: { createSyncAccessHandle: null } });
  return () => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  };
});

function stubOpfs(getDirectory: () => Promise<unknown>): void {
  vi.stubGlobal('navigator', { storage: { getDirectory } });
}

/** Creates a fake OPFS directory whose files have the given contents and are opened by calling `open`. */
function directoryOf(contents: Uint8Array<ArrayBuffer>, open: () => Promise<unknown>) {
  const directory = {
    getDirectoryHandle: async () => directory,
    getFileHandle: async () => ({ getFile: async () => new Blob([contents]), createSyncAccessHandle: open }),
  };
  return directory;
}

async function settle(promise: Promise<unknown>): Promise<unknown> {
  const outcome = promise.catch((error: unknown) => error);
  await vi.runAllTimersAsync();
  return outcome;
}

test.each(['UnknownError', 'SecurityError'])(
  'when OPFS fails with %s, falls back to IndexedDB only for a node that cannot already have a disk',
  async (name) => {
    stubOpfs(() => Promise.reject(new DOMException('no', name)));
    expect(await settle(openDisk('new'))).toEqual({ kind: 'indexeddb' });
    // A disk that may be in OPFS is unavailable. It is neither lost nor replaced by an empty one.
    await expect(hasStoredDisk('node')).rejects.toMatchObject({ name });
    expect(await settle(openDisk('node', { mustExist: true }))).toMatchObject({ code: 'io' });
    indexedDb.hasDisk = true;
    expect(await hasStoredDisk('node')).toBe(true);
    expect(await settle(openDisk('node', { mustExist: true }))).toEqual({ kind: 'indexeddb' });
  },
);

test('a restarted node waits for its previous worker to release the disk files, even if OPFS is slow', async () => {
  const start = Date.now();
  const reached = new DiskError('corrupt', 'the files were opened');
  const directory = directoryOf(new Uint8Array(), async () => {
    if (Date.now() < start + 30_000) throw new DOMException('held', 'NoModificationAllowedError');
    await new Promise((resolve) => setTimeout(resolve, 20_000));
    return {
      close: () => undefined,
      getSize: () => {
        throw reached;
      },
    };
  });
  stubOpfs(() => new Promise((resolve) => setTimeout(resolve, 20_000, directory)));
  expect(await settle(openDisk('node', { mustExist: true, heldTimeoutMs: 30_000 }))).toBe(reached);
});

test('treats a log file with a damaged header as an existing disk rather than a missing one', async () => {
  vi.useRealTimers();
  stubOpfs(async () => directoryOf(new Uint8Array(500), vi.fn()));
  expect(await hasStoredDisk('node')).toBe(true);
});
