import { beforeEach, describe, expect, it, vi } from 'vitest';
import { appendEntry, openLog, writeBatch } from '../../../testing/node/disk-calls.js';
import { openDisk } from './open.js';
import { hasOpfsDisk } from './opfs-folder.js';
import { encodeWalHeader } from './wal-header.js';

vi.mock('./database.js', () => ({ hasIndexedDbDisk: async () => false }));
vi.mock('./indexeddb.js', () => ({ openIndexedDbDisk: async () => ({ kind: 'indexeddb' }) }));
vi.mock('./defer.js', () => ({ deferToNextTask: queueMicrotask }));

/** An OPFS file that is also its own access handle. */
class FakeFile {
  bytes: number[] = [];
  flushed: number[] = [];
  isOpen = false;
  /** The name of the `DOMException` with which opening fails. */
  openError: string | null = null;

  async getFile(): Promise<Blob> {
    return new Blob([Uint8Array.from(this.bytes)]);
  }

  async createSyncAccessHandle(): Promise<FakeFile> {
    if (this.openError !== null) throw new DOMException('cannot open', this.openError);
    this.isOpen = true;
    return this;
  }

  getSize(): number {
    return this.bytes.length;
  }

  read(into: Uint8Array, { at }: { at: number }): number {
    const found = this.bytes.slice(at, at + into.length);
    into.set(found);
    return found.length;
  }

  write(bytes: Uint8Array, { at }: { at: number }): number {
    this.bytes.splice(at, bytes.length, ...bytes);
    return bytes.length;
  }

  truncate(size: number): void {
    this.bytes.length = size;
  }

  flush(): void {
    this.flushed = [...this.bytes];
  }

  close(): void {
    this.isOpen = false;
  }
}

let first: FakeFile;
let second: FakeFile;

beforeEach(() => {
  [first, second] = [new FakeFile(), new FakeFile()];
  const directory = {
    getDirectoryHandle: async () => directory,
    getFileHandle: async (name: string) => (name === 'log-0' ? first : second),
  };
  vi.useFakeTimers();
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('FileSystemFileHandle', FakeFile);
  vi.stubGlobal('navigator', { storage: { getDirectory: async () => directory } });
  return () => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  };
});

const headerOf = (owner: string): number[] => [...encodeWalHeader({ generation: 1, salt: 1, owner })];

describe('the OPFS disk', () => {
  it('flushes a write before reporting it as durable', async () => {
    const { disk } = await openDisk('node');
    await openLog(disk);
    await writeBatch(disk, appendEntry(1));
    first.bytes = first.flushed;
    expect(await openLog((await openDisk('node')).disk)).toEqual([1]);
  });

  it.each(['Android 14; K) Chrome/140.0 Safari/537.36', 'Macintosh) Version/18.0 Safari/605.1.15'])(
    'is not used by a browser that suspends hidden tabs: %s',
    async (userAgent) => {
      vi.stubGlobal('navigator', { ...navigator, userAgent });
      expect(await openDisk('node')).toEqual({ kind: 'indexeddb' });
    },
  );

  it('looks up its directory while it is idle, so that a private window keeps it', async () => {
    await openDisk('node');
    const lookUp = vi.spyOn(await navigator.storage.getDirectory(), 'getDirectoryHandle');
    await vi.advanceTimersByTimeAsync(5 * 60_000);
    expect(lookUp).toHaveBeenCalled();
  });

  it('fails a write of which only a part fits on the device', async () => {
    const { disk } = await openDisk('node');
    await openLog(disk);
    first.write = (bytes) => bytes.length - 1;
    await expect(writeBatch(disk, appendEntry(1))).rejects.toMatchObject({ code: 'io' });
  });

  it('truncates a torn write when it opens', async () => {
    first.bytes = [...headerOf('node'), 1, 2, 3];
    await openDisk('node');
    expect(first.flushed).toEqual(headerOf('node'));
  });

  it('reports an existing node’s empty files as lost and closes them', async () => {
    await expect(openDisk('node', { mustExist: true })).rejects.toMatchObject({ code: 'lost' });
    expect([first.isOpen, second.isOpen]).toEqual([false, false]);
  });

  it.each(['NoModificationAllowedError', 'InvalidStateError'])(
    'waits for a file that fails with %s, then reports it as held and closes the other file',
    async (name) => {
      second.openError = name;
      const onError = vi.fn();
      openDisk('node', { heldTimeoutMs: 50 }).catch(onError);
      await vi.advanceTimersByTimeAsync(50);
      expect(onError).not.toHaveBeenCalled();
      await vi.advanceTimersByTimeAsync(10);
      expect(onError.mock.calls).toMatchObject([[{ code: 'held' }]]);
      expect(first.isOpen).toBe(false);
    },
  );

  it('falls back to IndexedDB when a file cannot be opened, unless the node already has a log', async () => {
    first.openError = 'UnknownError';
    expect(await openDisk('node')).toEqual({ kind: 'indexeddb' });
    first.bytes = headerOf('node');
    await expect(openDisk('node')).rejects.toMatchObject({ code: 'io' });
  });

  it('falls back to IndexedDB when opening a new file never completes', async () => {
    first.createSyncAccessHandle = () => new Promise(() => undefined);
    const opening = openDisk('node');
    await vi.runAllTimersAsync();
    expect(await opening).toEqual({ kind: 'indexeddb' });
  });

  it('exists if only the second file has a header, provided that it names the node', async () => {
    second.bytes = headerOf('node');
    expect([await hasOpfsDisk('node'), await hasOpfsDisk('other')]).toEqual([true, false]);
  });
});
