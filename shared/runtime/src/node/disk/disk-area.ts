import type { Index } from '@quorate/protocols/core';
import { maxDiskBatchBytes, maxSnapshotBytes } from '../limits.js';
import type { DiskAreaContents, EncodedDiskOp } from '../ports.js';

/** The disk contents of a process that has never written anything. Also returned by a failed `open`. */
export const emptyAreaContents: DiskAreaContents = { values: new Map(), log: [], snapshot: null };

/** Approximate storage overhead per key, index or operation. Used to decide when to compact. */
const overheadBytes = 16;

type Entry = { readonly index: Index; readonly value: Uint8Array };

/**
 * The in-memory contents of one disk area, which is the storage of one process: named values, a log and a
 * snapshot. It defines the semantics of each operation for all disk implementations.
 */
export class DiskArea {
  private readonly values = new Map<string, Uint8Array>();
  private log: Entry[] = [];
  private snapshot: DiskAreaContents['snapshot'] = null;
  private totalBytes = 0;

  /** Approximate size of the area when serialised. */
  get bytes(): number {
    return this.totalBytes;
  }

  get isEmpty(): boolean {
    return this.values.size === 0 && this.log.length === 0 && this.snapshot === null;
  }

  /**
   * Returns the reason why a batch must be rejected (it leaves a gap in the log or is too large), or null if
   * it is valid.
   */
  validate(ops: readonly EncodedDiskOp[]): string | null {
    let first = this.log[0]?.index ?? 1;
    let last = first + this.log.length - 1;
    for (const op of ops) {
      if (op.kind === 'append') {
        if (last < first) first = op.index;
        else if (op.index !== last + 1) return `append of ${op.index} to a log that ends at ${last}`;
        last = op.index;
      } else if (op.kind === 'truncateFrom') {
        last = Math.max(first - 1, Math.min(last, op.index - 1));
      } else if (op.kind === 'compactTo') {
        first = Math.max(first, Math.min(op.index, last) + 1);
      } else if (op.kind === 'snapshot' && op.data.length > maxSnapshotBytes) {
        return `a snapshot of ${op.data.length} bytes, where ${maxSnapshotBytes} are allowed`;
      }
    }
    return computeBatchSizeBytes(ops) > maxDiskBatchBytes
      ? `a batch of more than ${maxDiskBatchBytes} bytes`
      : null;
  }

  /** Applies a batch that has passed `validate`. Retains the buffers without copying them. */
  apply(ops: readonly EncodedDiskOp[]): void {
    for (const op of ops) this.applyOne(op);
  }

  clone(): DiskArea {
    const copy = new DiskArea();
    for (const op of this.ops()) copy.applyOne(op);
    return copy;
  }

  /** Returns a copy of the current contents that later operations do not change. */
  contents(): DiskAreaContents {
    return { values: new Map(this.values), log: this.log.slice(), snapshot: this.snapshot };
  }

  /** Yields the disk operations that would copy this area's contents into an empty area. */
  *ops(): Iterable<EncodedDiskOp> {
    for (const [key, value] of this.values) yield { kind: 'set', key, value };
    if (this.snapshot !== null) yield { kind: 'snapshot', ...this.snapshot };
    for (const { index, value } of this.log) yield { kind: 'append', index, value };
  }

  private applyOne(op: EncodedDiskOp): void {
    switch (op.kind) {
      case 'set': {
        const before = this.values.get(op.key);
        this.totalBytes += op.value.length - (before?.length ?? -op.key.length - overheadBytes);
        this.values.set(op.key, op.value);
        return;
      }
      case 'append':
        this.totalBytes += op.value.length + overheadBytes;
        this.log.push({ index: op.index, value: op.value });
        return;
      case 'truncateFrom':
        return this.drop(this.log.splice(this.position(op.index)));
      case 'compactTo':
        return this.drop(this.log.splice(0, this.position(op.index + 1)));
      case 'snapshot':
        this.totalBytes += snapshotBytes(op) - snapshotBytes(this.snapshot);
        this.snapshot = { index: op.index, meta: op.meta, data: op.data };
    }
  }

  /** Returns the array position at which the entry with this index is, or would be. */
  private position(index: Index): number {
    const first = this.log[0]?.index ?? index;
    return Math.max(0, Math.min(this.log.length, index - first));
  }

  private drop(entries: readonly Entry[]): void {
    for (const { value } of entries) this.totalBytes -= value.length + overheadBytes;
  }
}

function snapshotBytes(snapshot: DiskAreaContents['snapshot']): number {
  return snapshot === null ? 0 : snapshot.meta.length + snapshot.data.length + overheadBytes;
}

/** Returns the total size of the values, entries and snapshots in a batch. */
export function computeBatchSizeBytes(ops: readonly EncodedDiskOp[]): number {
  let bytes = 0;
  for (const op of ops) {
    if (op.kind === 'snapshot') bytes += op.meta.length + op.data.length;
    else if (op.kind === 'set' || op.kind === 'append') bytes += op.value.length;
  }
  return bytes;
}
