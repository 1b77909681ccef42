import { assert } from '@quorate/protocols/core';
import { maxGroupCommitBytes } from '../limits.js';
import type { Disk, DiskAreaContents, EncodedDiskOp } from '../ports.js';
import { DiskError, type DiskStats } from '../ports.js';
import { computeBatchSizeBytes, DiskArea, emptyAreaContents } from './disk-area.js';

/** The changes of one `write` or `remove` call. `ops` is null for a removal. */
export type DiskBatch = { readonly area: string; readonly ops: readonly EncodedDiskOp[] | null };

/** A live view of the complete disk contents, for a device that chooses to rewrite everything. */
export type FullDiskContents = {
  readonly bytes: number;
  batches(): Iterable<DiskBatch>;
  /**
   * Returns whether the contents include writes that are queued for a later commit. The device must not store
   * such contents, because that commit would store those writes a second time.
   */
  hasQueuedWrites(): boolean;
};

/** The storage backend to which a `GroupCommitDisk` commits groups of batches. */
export type DiskDevice = {
  /**
   * Writes a group of batches durably, and calls `done` with the number of bytes written. After a crash only
   * the first few batches may be present, but never part of one. `done` may be called synchronously. Commits
   * never overlap.
   */
  commit(
    batches: readonly DiskBatch[],
    state: FullDiskContents,
    done: (error: Error | null, bytes: number) => void,
  ): void;
  /** Releases files and handles. */
  close(done: () => void): void;
};

export type GroupCommitDiskOptions = {
  readonly device: DiskDevice;
  /** The device's contents when it was opened. The disk mutates this map. */
  readonly areas: Map<string, DiskArea>;
  /** Runs a callback in a later turn of the event loop. */
  readonly defer: (callback: () => void) => void;
  /**
   * Whether a commit waits until the end of the current event loop turn, so that all writes of that turn
   * share one flush.
   */
  readonly defersCommit: boolean;
};

/** A queued call to the disk, such as a write. `error` is set in advance if the call was rejected. */
type Task = {
  readonly batch: DiskBatch | null;
  readonly error: DiskError | null;
  readonly finish: (error: Error | null) => void;
};

/**
 * Implements `Disk` with group commit: all writes that arrive during one commit are made durable together by
 * the next. It keeps a copy of the whole disk in memory.
 */
export class GroupCommitDisk implements Disk {
  private readonly options: GroupCommitDiskOptions;
  private readonly areas: Map<string, DiskArea>;
  private readonly opened = new Set<string>();
  private waiting: Task[] = [];
  /** Whether a commit is in progress or scheduled. */
  private busy = false;
  private refused = false;
  private failure: DiskError | null = null;
  private closed = false;
  private writes = 0;
  private flushes = 0;
  private bytes = 0;

  constructor(options: GroupCommitDiskOptions) {
    this.options = options;
    this.areas = options.areas;
  }

  stats(): DiskStats {
    return { writes: this.writes, flushes: this.flushes, bytes: this.bytes };
  }

  open(area: string, done: (error: Error | null, contents: DiskAreaContents) => void): void {
    this.opened.add(area);
    // Copy now, so that the result excludes writes made after this call.
    const contents = this.areas.get(area)?.contents() ?? emptyAreaContents;
    this.push(null, null, (error) => done(error, error === null ? contents : emptyAreaContents));
  }

  write(area: string, ops: readonly EncodedDiskOp[], done: (error: Error | null) => void): void {
    this.writes += 1;
    const rejection = this.opened.has(area)
      ? (this.areas.get(area) ?? new DiskArea()).validate(ops)
      : 'the area was not opened before it was written';
    if (rejection !== null) {
      return this.push(null, new DiskError('refused', `area ${area}: ${rejection}`), done);
    }
    this.push({ area, ops }, null, done);
  }

  remove(area: string, done: (error: Error | null) => void): void {
    this.opened.delete(area);
    this.push({ area, ops: null }, null, done);
  }

  list(done: (error: Error | null, areas: readonly string[]) => void): void {
    const areas = [...this.areas].filter(([, area]) => !area.isEmpty).map(([name]) => name);
    areas.sort((a, b) => (a < b ? -1 : 1));
    this.push(null, null, (error) => done(error, error === null ? areas : []));
  }

  close(done: () => void): void {
    const end = (): void => this.options.device.close(done);
    if (this.closed) return this.options.defer(done);
    this.push(null, null, end);
    this.closed = true;
  }

  private push(
    batch: DiskBatch | null,
    error: DiskError | null,
    finish: (error: Error | null) => void,
  ): void {
    let known = error;
    if (this.closed) known = new DiskError('closed', 'the disk is closed');
    else if (this.refused) known = new DiskError('broken', 'an earlier write was refused');
    this.refused ||= error !== null;
    if (known === null && batch !== null) applyBatch(this.areas, batch);
    this.waiting.push({ batch: known === null ? batch : null, error: known, finish });
    if (this.busy) return;
    this.busy = true;
    if (this.options.defersCommit) this.options.defer(() => this.commit());
    else this.commit();
  }

  private commit(): void {
    const group = this.takeGroup();
    assert(group.length > 0, 'a commit group is not empty');
    const batches = group.flatMap(({ batch }) => (batch === null ? [] : [batch]));
    if (batches.length === 0 || this.failure !== null) {
      if (this.options.defersCommit) this.finish(group);
      else this.options.defer(() => this.finish(group));
      return;
    }
    this.options.device.commit(batches, this.state(), (error, bytes) => {
      if (error === null) {
        this.flushes += 1;
        this.bytes += bytes;
      } else {
        this.failure = error instanceof DiskError ? error : new DiskError('io', error.message, error);
      }
      this.finish(group, this.failure);
    });
  }

  private takeGroup(): Task[] {
    let bytes = 0;
    let count = 0;
    for (const { batch } of this.waiting) {
      bytes += computeBatchSizeBytes(batch?.ops ?? []);
      if (count > 0 && bytes > maxGroupCommitBytes) break;
      count += 1;
    }
    return this.waiting.splice(0, count);
  }

  /** Completes every call in a group. Writes made by the callbacks form the next group. */
  private finish(group: readonly Task[], failure: DiskError | null = this.broken()): void {
    for (const { error, finish } of group) finish(error ?? failure);
    if (this.waiting.length === 0) this.busy = false;
    else if (this.options.defersCommit) this.options.defer(() => this.commit());
    else this.commit();
  }

  private broken(): DiskError | null {
    const failure = this.failure;
    return failure && new DiskError('broken', `an earlier write failed: ${failure.message}`, failure);
  }

  private state(): FullDiskContents {
    const areas = this.areas;
    let bytes = 0;
    for (const area of areas.values()) bytes += area.bytes;
    return {
      bytes,
      hasQueuedWrites: () => this.waiting.some(({ batch }) => batch !== null),
      *batches() {
        for (const [area, content] of areas) yield* inBatches(area, content);
      },
    };
  }
}

/** Applies a batch of changes to the in-memory copy of a disk. */
export function applyBatch(areas: Map<string, DiskArea>, { area: name, ops }: DiskBatch): void {
  if (ops === null) {
    areas.delete(name);
    return;
  }
  let area = areas.get(name);
  if (area === undefined) {
    area = new DiskArea();
    areas.set(name, area);
  }
  area.apply(ops);
}

/**
 * Applies a batch read back from storage to the in-memory copy of a disk. Throws a `corrupt` `DiskError` if
 * the batch is invalid.
 */
export function replayStoredBatch(areas: Map<string, DiskArea>, batch: DiskBatch): void {
  const rejection = (areas.get(batch.area) ?? new DiskArea()).validate(batch.ops ?? []);
  if (rejection !== null)
    throw new DiskError('corrupt', `the disk's records contradict each other: ${rejection}`);
  applyBatch(areas, batch);
}

/** Target size of each batch when the disk's contents are rewritten in full, in bytes. */
const rewriteBatchBytes = 1024 * 1024;

function* inBatches(area: string, content: DiskArea): Generator<DiskBatch> {
  let ops: EncodedDiskOp[] = [];
  let bytes = 0;
  for (const op of content.ops()) {
    ops.push(op);
    bytes += computeBatchSizeBytes([op]);
    if (bytes < rewriteBatchBytes) continue;
    yield { area, ops };
    ops = [];
    bytes = 0;
  }
  if (ops.length > 0) yield { area, ops };
}
