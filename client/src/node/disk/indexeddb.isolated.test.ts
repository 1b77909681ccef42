import type { Disk } from '@quorate/runtime';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { appendEntry, largeEntryBytes, openLog, writeBatch } from '../../../testing/node/disk-calls.js';
import { openIndexedDbDisk } from './indexeddb.js';

vi.mock('idb', () => ({ unwrap: (connection: FakeConnection) => connection }));
vi.mock('./database.js', () => ({ openDatabase: async () => new FakeConnection() }));
vi.mock('./defer.js', () => ({ deferToNextTask: queueMicrotask }));

class FakeDatabase {
  stores = { groups: new Map<unknown, unknown>(), holder: new Map<unknown, unknown>() };
  readonly connections: FakeConnection[] = [];
  /** The durability that each transaction requested. */
  readonly durabilities: unknown[] = [];
  /** Called when a write is about to commit. The transaction aborts if it returns true. */
  readonly shouldAbort = vi.fn(() => false);
}

class FakeConnection {
  isClosed = false;

  constructor() {
    database.connections.push(this);
  }

  transaction(_stores: unknown, _mode: unknown, options?: IDBTransactionOptions): FakeTransaction {
    if (this.isClosed) throw new DOMException('closed', 'InvalidStateError');
    database.durabilities.push(options?.durability);
    return new FakeTransaction();
  }

  close(): void {
    this.isClosed = true;
  }
}

/** Changes a copy of the stores until it commits. Offers both IndexedDB's callbacks and the promises of `idb`. */
class FakeTransaction {
  oncomplete?: () => void;
  onabort?: () => void;
  #hasConflict = false;
  readonly #stores = { groups: new Map(database.stores.groups), holder: new Map(database.stores.holder) };

  get done(): Promise<void> {
    database.stores = this.#stores;
    return Promise.resolve();
  }

  objectStore(name: 'groups' | 'holder') {
    const store = this.#stores[name];
    const listKeys = () => [...store.keys()].sort((a, b) => Number(a) - Number(b));
    return {
      get: (key: unknown) => {
        const result = store.get(key);
        const request = Object.assign(Promise.resolve(result), { result, onsuccess: () => undefined });
        queueMicrotask(() => request.onsuccess());
        return request;
      },
      getAll: () => listKeys().map((key) => store.get(key)),
      getAllKeys: listKeys,
      put: (value: unknown, key: unknown) => store.set(key, value),
      add: (value: unknown, key: unknown) => {
        if (store.has(key)) this.#hasConflict = true;
        else store.set(key, value);
      },
      clear: () => store.clear(),
    };
  }

  commit(): void {
    if (this.#hasConflict || database.shouldAbort()) this.abort();
    else void this.done.then(() => this.oncomplete?.());
  }

  abort(): void {
    queueMicrotask(() => this.onabort?.());
  }
}

let database: FakeDatabase;
beforeEach(() => {
  database = new FakeDatabase();
});

/** Opens the disk and appends each entry in a separate transaction. */
async function openAndAppend(...indexes: readonly number[]): Promise<Disk> {
  const { disk } = await openIndexedDbDisk('node');
  await openLog(disk);
  for (const index of indexes) await writeBatch(disk, appendEntry(index));
  return disk;
}

const recoverLog = async () => openLog((await openIndexedDbDisk('node')).disk);
const closedConnections = () => database.connections.map(({ isClosed }) => isClosed);

describe('the IndexedDB disk', () => {
  it('requests strict durability when it opens and when it writes', async () => {
    await openAndAppend(1);
    expect(database.durabilities).toEqual(['strict', 'strict']);
  });

  it('appends after the last record when it is reopened', async () => {
    await openAndAppend(1, 2, 3);
    await openAndAppend(4);
    expect(await recoverLog()).toEqual([1, 2, 3, 4]);
  });

  it('reports a missing record as corruption and closes its connection', async () => {
    const disk = await openAndAppend(1);
    await writeBatch(disk, { kind: 'set', key: 'vote', value: Uint8Array.of(1) });
    await writeBatch(disk, appendEntry(2));
    database.stores.groups.delete(2);
    await expect(recoverLog()).rejects.toMatchObject({ code: 'corrupt' });
    expect(closedConnections()).toEqual([false, true]);
  });

  it('keeps the stored fencing token when it is opened without one', async () => {
    await openIndexedDbDisk('node', { fence: { generation: 5 } });
    await openIndexedDbDisk('node');
    await expect(openIndexedDbDisk('node', { fence: { generation: 4 } })).rejects.toMatchObject({
      code: 'superseded',
    });
  });

  it('neither stores nor retries the write of a superseded writer', async () => {
    const superseded = await openAndAppend(1);
    await openAndAppend();
    await expect(writeBatch(superseded, appendEntry(2))).rejects.toMatchObject({ code: 'superseded' });
    expect(database.connections).toHaveLength(2);
    expect(await recoverLog()).toEqual([1]);
  });

  it('ignores the write of a superseded writer after its successor has compacted the log', async () => {
    const superseded = await openAndAppend();
    const disk = await openAndAppend();
    await writeBatch(disk, appendEntry(1, largeEntryBytes), appendEntry(2));
    await writeBatch(disk, { kind: 'compactTo', index: 1 });
    await expect(writeBatch(superseded, appendEntry(1))).rejects.toMatchObject({ code: 'superseded' });
    expect(await recoverLog()).toEqual([2]);
  });

  it('retries an aborted write on a new connection without leaving a gap in the records', async () => {
    const disk = await openAndAppend(1);
    database.shouldAbort.mockReturnValueOnce(true);
    for (const index of [2, 3]) await writeBatch(disk, appendEntry(index));
    expect(closedConnections()).toEqual([true, false]);
    expect(await recoverLog()).toEqual([1, 2, 3]);
  });

  it('fails a write that is aborted twice', async () => {
    const disk = await openAndAppend(1);
    database.shouldAbort.mockReturnValueOnce(true).mockReturnValueOnce(true);
    await expect(writeBatch(disk, appendEntry(2))).rejects.toMatchObject({ code: 'io' });
  });

  it('reports that it is lost if the browser has closed and cleared the database', async () => {
    const disk = await openAndAppend(1);
    for (const connection of database.connections) connection.close();
    database = new FakeDatabase();
    await expect(writeBatch(disk, appendEntry(2))).rejects.toMatchObject({ code: 'lost' });
  });

  it.each([false, true])('compacts obsolete records once (reopened: %s)', async (isReopened) => {
    let disk = await openAndAppend();
    await writeBatch(disk, appendEntry(1, largeEntryBytes), appendEntry(2));
    if (isReopened) disk = await openAndAppend();
    await writeBatch(disk, { kind: 'compactTo', index: 1 });
    await writeBatch(disk, appendEntry(3));
    expect([...database.stores.groups.keys()]).toEqual(isReopened ? [3, 4] : [2, 3]);
    expect(await recoverLog()).toEqual([2, 3]);
  });

  it('stores a write only once if it arrives before an aborted compaction is retried', async () => {
    const disk = await openAndAppend();
    await writeBatch(disk, appendEntry(1, largeEntryBytes), appendEntry(2));
    database.shouldAbort.mockImplementationOnce(() => {
      void writeBatch(disk, appendEntry(3));
      return true;
    });
    await writeBatch(disk, { kind: 'compactTo', index: 1 });
    await writeBatch(disk, appendEntry(4));
    expect(await recoverLog()).toEqual([2, 3, 4]);
  });
});
