import {
  applyBatch,
  computeBatchSizeBytes,
  type Disk,
  type DiskArea,
  type DiskAreaContents,
  type DiskBatch,
  DiskError,
  type DiskStats,
  type EncodedDiskOp,
  GroupCommitDisk,
} from '@quorate/runtime';

/** The disk contents that would survive a power cut, by the name of their storage area. */
export type DurableDiskAreas = Map<string, DiskArea>;

export type MemoryDiskOptions = {
  /** Schedules a callback asynchronously after `afterMs`, normally on the simulator's virtual clock. */
  readonly schedule: (afterMs: number, callback: () => void) => void;
  /**
   * Returns the duration of the next flush in ms. Called once for each group of writes that are flushed
   * together. By default a flush takes no time.
   */
  readonly flushMs?: () => number;
  /** The disk's initial contents, left by whatever used the disk before. */
  readonly durableAreas?: DurableDiskAreas;
  /** Called at the end of each flush. Returning an error fails the flush without writing anything. */
  readonly refusal?: () => DiskError | null;
};

/**
 * Creates an in-memory disk that can simulate real disk faults. It is deterministic, because all timing comes
 * from its options.
 */
export function createMemoryDisk(options: MemoryDiskOptions): MemoryDisk {
  return new MemoryDisk(options);
}

/** An in-memory `Disk` whose completed writes survive `crash`, so a restarted node reuses the same object. */
export class MemoryDisk implements Disk {
  private readonly options: MemoryDiskOptions;
  private readonly durableAreas: DurableDiskAreas;
  private disk: GroupCommitDisk;
  /** The batches of the flush in progress. */
  private flushing: readonly DiskBatch[] = [];
  /** Number of writes that the next flush stores before it fails, or null if it will succeed. */
  private failsAfter: number | null = null;
  /** Number of crashes so far. Used to discard callbacks that were scheduled before the latest crash. */
  private incarnation = 0;

  constructor(options: MemoryDiskOptions) {
    this.options = options;
    this.durableAreas = options.durableAreas ?? new Map();
    this.disk = this.start();
  }

  open(area: string, done: (error: Error | null, contents: DiskAreaContents) => void): void {
    this.disk.open(area, done);
  }

  write(area: string, ops: readonly EncodedDiskOp[], done: (error: Error | null) => void): void {
    this.disk.write(area, ops, done);
  }

  remove(area: string, done: (error: Error | null) => void): void {
    this.disk.remove(area, done);
  }

  list(done: (error: Error | null, areas: readonly string[]) => void): void {
    this.disk.list(done);
  }

  close(done: () => void): void {
    this.disk.close(done);
  }

  /**
   * Simulates a crash, after which no pending callback runs. Incomplete writes are lost, except for the first
   * `survivingWrites` of the flush in progress.
   */
  crash(survivingWrites = 0): void {
    this.store(this.flushing.slice(0, survivingWrites));
    this.incarnation += 1;
    this.disk = this.start();
  }

  /** Number of writes in the current flush, which is the most that could survive a crash now. */
  get pendingWrites(): number {
    return this.flushing.length;
  }

  /**
   * Makes the next flush report failure after storing its first `survivingWrites` writes. The disk is then
   * broken until the next crash.
   */
  failNext(survivingWrites = 0): void {
    this.failsAfter = survivingWrites;
  }

  /** Cancels a pending `failNext`. A disk that is already broken stays broken until the next crash. */
  cancelFailure(): void {
    this.failsAfter = null;
  }

  /** Erases all contents, as when the browser's storage is cleared, and discards pending callbacks. */
  lose(): void {
    this.flushing = [];
    this.durableAreas.clear();
    this.crash();
  }

  /** Returns the statistics since the last crash. */
  stats(): DiskStats {
    return this.disk.stats();
  }

  private start(): GroupCommitDisk {
    this.flushing = [];
    this.failsAfter = null;
    return new GroupCommitDisk({
      device: {
        commit: (batches, _state, done) => this.flush(batches, done),
        close: (done) => done(),
      },
      areas: new Map([...this.durableAreas].map(([name, area]) => [name, area.clone()])),
      defer: (callback) => this.later(0, callback),
      defersCommit: false,
    });
  }

  private flush(batches: readonly DiskBatch[], done: (error: Error | null, bytes: number) => void): void {
    this.flushing = batches;
    this.later(this.options.flushMs?.() ?? 0, () => {
      this.flushing = [];
      const refusal = this.options.refusal?.() ?? null;
      if (refusal !== null) return done(refusal, 0);
      if (this.failsAfter !== null) {
        this.store(batches.slice(0, this.failsAfter));
        return done(new DiskError('io', 'the disk failed to write'), 0);
      }
      this.store(batches);
      done(
        null,
        batches.reduce((sum, { ops }) => sum + computeBatchSizeBytes(ops ?? []), 0),
      );
    });
  }

  private later(afterMs: number, callback: () => void): void {
    const incarnation = this.incarnation;
    this.options.schedule(afterMs, () => {
      if (incarnation === this.incarnation) callback();
    });
  }

  private store(batches: readonly DiskBatch[]): void {
    for (const batch of batches) applyBatch(this.durableAreas, batch);
  }
}
