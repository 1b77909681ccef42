import { encodeValue } from '@quorate/protocols/encoding';
import {
  type DiskArea,
  type DiskBatch,
  type DiskDevice,
  DiskError,
  type FullDiskContents,
  GroupCommitDisk,
  replayStoredBatch,
} from '@quorate/runtime';
import { type IDBPDatabase, unwrap } from 'idb';
import { type DiskOwnerRecord, type DiskSchema, openDatabase } from './database.js';
import { deferToNextTask } from './defer.js';
import type { OpenDiskOptions, OpenedDisk } from './opened-disk.js';
import { decodeDiskBatches, shouldCompactWal } from './wal.js';

/*
 * Stores the same log as the OPFS disk in IndexedDB, with one record per group of batches and one strict
 * transaction per record. The database provides checksums and atomicity. The `holder` record determines who
 * may write.
 *
 * An append commits without waiting for that record, because a tab that froze during a transaction would block its
 * successor. A superseded writer's append has no effect: the successor has occupied that key, or compacted past it.
 */

/**
 * Opens a node's disk in IndexedDB, on any thread. Only the latest opener may write: writes through an
 * earlier handle fail with `superseded`.
 *
 * Throws a `DiskError` with code `superseded` if the disk has seen a higher fencing token. The other codes
 * are `lost`, `corrupt` and `io`.
 */
export async function openIndexedDbDisk(nodeId: string, options: OpenDiskOptions = {}): Promise<OpenedDisk> {
  const database = await openDatabase(nodeId);
  try {
    const { holder, created, groups, keys, next } = await takeOver(database, nodeId, options);
    const areas = new Map<string, DiskArea>();
    let bytes = 0;
    for (const [at, group] of groups.entries()) {
      if (keys[at] !== (keys[0] ?? 0) + at) throw new DiskError('corrupt', 'a disk record is missing');
      for (const batch of decodeDiskBatches(group)) replayStoredBatch(areas, batch);
      bytes += group.length;
    }
    const device = new IndexedDbDevice(database, holder, next, bytes);
    return {
      disk: new GroupCommitDisk({ device, areas, defer: deferToNextTask, defersCommit: true }),
      kind: 'indexeddb',
      created,
    };
  } catch (error) {
    database.close();
    throw toDiskError(error, 'the disk could not be read');
  }
}

/** Registers the caller as the disk's only writer and reads all records, in one transaction. */
async function takeOver(database: IDBPDatabase<DiskSchema>, owner: string, options: OpenDiskOptions) {
  const transaction = database.transaction(['groups', 'holder'], 'readwrite', { durability: 'strict' });
  const found = await transaction.objectStore('holder').get('holder');
  if (found === undefined && options.mustExist) {
    throw new DiskError('lost', `the disk of node ${owner} is gone`);
  }
  const generation = options.fence?.generation ?? found?.generation ?? 0;
  if (found !== undefined && found.generation > generation) throw supersededError();
  const firstKey = found?.firstKey ?? 1;
  const holder: DiskOwnerRecord = { owner, generation, firstKey, session: (found?.session ?? 0) + 1 };
  const groups = transaction.objectStore('groups');
  const [values, keys] = await Promise.all([
    groups.getAll(),
    groups.getAllKeys(),
    transaction.objectStore('holder').put(holder, 'holder'),
  ]);
  const obsolete = keys.filter((key) => key < firstKey).length;
  const free = Math.max(firstKey, (keys.at(-1) ?? 0) + 1);
  await Promise.all([found && groups.put(encodeValue([]), free), transaction.done]);
  return {
    holder,
    created: found === undefined,
    groups: values.slice(obsolete),
    keys: keys.slice(obsolete),
    next: found ? free + 1 : free,
  };
}

/**
 * Stores a node's disk writes in IndexedDB. It uses IndexedDB's callbacks directly, because wrapping each
 * request in a promise would add latency.
 */
class IndexedDbDevice implements DiskDevice {
  readonly #holder: DiskOwnerRecord;
  /** The connection, or null if the browser has closed it. */
  #database: IDBDatabase | null = null;
  #next: number;
  #bytes: number;
  #isLost = false;

  constructor(database: IDBPDatabase<DiskSchema>, holder: DiskOwnerRecord, next: number, bytes: number) {
    this.#holder = holder;
    this.#next = next;
    this.#bytes = bytes;
    this.#use(database);
  }

  /**
   * Writes the batches, and retries once on a new connection if that fails. A phone that wakes up aborts
   * pending transactions and may close the database.
   */
  readonly commit: DiskDevice['commit'] = (batches, state, done) => {
    const database = this.#database;
    if (this.#isLost) return done(lostError(), 0);
    if (database === null) return this.#reopenAndWrite(batches, state, done);
    this.#write(database, batches, state, false, (error, bytes) => {
      if (error === null || error.code !== 'io') return done(error, bytes);
      database.close();
      this.#reopenAndWrite(batches, state, done);
    });
  };

  close(done: () => void): void {
    this.#database?.close();
    done();
  }

  readonly #reopenAndWrite: DiskDevice['commit'] = (batches, state, done) => {
    openDatabase(this.#holder.owner).then(
      (database) => this.#write(this.#use(database), batches, state, true, done),
      (error: unknown) => done(toDiskError(error, 'the disk could not be reopened'), 0),
    );
  };

  #use(opened: IDBPDatabase<DiskSchema>): IDBDatabase {
    const database = unwrap(opened);
    this.#database = database;
    // The disk is being deleted.
    database.onversionchange = () => {
      this.#isLost = true;
      database.close();
    };
    database.onclose = () => {
      if (this.#database === database) this.#database = null;
    };
    return database;
  }

  #write(
    database: IDBDatabase,
    batches: readonly DiskBatch[],
    state: FullDiskContents,
    isReopened: boolean,
    done: (error: DiskError | null, bytes: number) => void,
  ): void {
    const before = { next: this.#next, bytes: this.#bytes };
    let failure: DiskError | null = null;
    const fail = (error: unknown): void => {
      this.#next = before.next;
      this.#bytes = before.bytes;
      done(failure ?? toDiskError(error, 'the disk failed to write'), 0);
    };
    let transaction: IDBTransaction;
    try {
      transaction = database.transaction(['groups', 'holder'], 'readwrite', { durability: 'strict' });
    } catch (error) {
      return fail(error);
    }
    let written = 0;
    // A request that fails after `commit()` must never be acknowledged, even if the browser completes the transaction.
    transaction.onerror = () => {
      transaction.oncomplete = transaction.onabort;
    };
    transaction.oncomplete = () => done(failure, written);
    transaction.onabort = () => fail(transaction.error);
    try {
      const [groups, holder] = [transaction.objectStore('groups'), transaction.objectStore('holder')];
      const compacts = shouldCompactWal(this.#bytes, state);
      const mayOverwrite = compacts || isReopened;
      const holderRequest: IDBRequest<unknown> = holder.get('holder');
      holderRequest.onsuccess = () => {
        failure = this.#checkHolder(holderRequest.result);
        if (mayOverwrite) transaction[failure === null ? 'commit' : 'abort']();
      };
      if (compacts) {
        groups.clear();
        holder.put({ ...this.#holder, firstKey: this.#next }, 'holder');
        this.#bytes = 0;
        for (const batch of state.batches()) written += this.#store(groups, 'put', [batch]);
      } else written = this.#store(groups, mayOverwrite ? 'put' : 'add', batches);
      if (!mayOverwrite) transaction.commit();
    } catch (error) {
      transaction.onabort = null;
      transaction.abort();
      fail(error);
    }
  }

  #store(groups: IDBObjectStore, method: 'add' | 'put', batches: readonly DiskBatch[]): number {
    const group = encodeValue(batches);
    groups[method](group, this.#next);
    this.#next += 1;
    this.#bytes += group.length;
    return group.length;
  }

  #checkHolder(found: unknown): DiskError | null {
    if (found === undefined) return lostError();
    return this.#isHeldBy(found) ? null : supersededError();
  }

  #isHeldBy(found: unknown): boolean {
    const { generation, session } = this.#holder;
    if (typeof found !== 'object' || found === null) return false;
    if (!('generation' in found) || !('session' in found)) return false;
    return found.generation === generation && found.session === session;
  }
}

function lostError(): DiskError {
  return new DiskError('lost', 'the disk was removed');
}

function supersededError(): DiskError {
  return new DiskError('superseded', 'another tab has taken over this node, so this tab must stop');
}

function toDiskError(error: unknown, message: string): DiskError {
  return error instanceof DiskError ? error : new DiskError('io', message, error);
}
