import { describe, expect, it } from 'vitest';
import { maxDiskBatchBytes, maxSnapshotBytes } from '../limits.js';
import type { EncodedDiskOp } from '../ports.js';
import { computeBatchSizeBytes, DiskArea } from './disk-area.js';

const value = (size: number): Uint8Array => new Uint8Array(size);
const set = (key: string, size: number): EncodedDiskOp => ({ kind: 'set', key, value: value(size) });
const append = (index: number, size = 1): EncodedDiskOp => ({ kind: 'append', index, value: value(size) });
const truncateFrom = (index: number): EncodedDiskOp => ({ kind: 'truncateFrom', index });
const compactTo = (index: number): EncodedDiskOp => ({ kind: 'compactTo', index });
const snapshot = (index: number, size: number): EncodedDiskOp => ({
  kind: 'snapshot',
  index,
  meta: value(2),
  data: value(size),
});

function areaOf(...ops: readonly EncodedDiskOp[]): DiskArea {
  const area = new DiskArea();
  area.apply(ops);
  return area;
}

describe('batch validation', () => {
  /** Validates a batch against a log with entries 3 to 5. */
  const validate = (...ops: readonly EncodedDiskOp[]): string | null =>
    areaOf(append(3), append(4), append(5)).validate(ops);

  it.each<[string, readonly EncodedDiskOp[]]>([
    ['after a gap', [append(7)]],
    ['that already exists', [append(5)]],
    ['after a gap within the batch', [append(6), append(8)]],
    ['after a gap left by a truncation in the batch', [truncateFrom(5), append(6)]],
    ['at an existing index after a partial compaction', [compactTo(4), append(5)]],
    ['out of order after a truncation beyond the end', [truncateFrom(9), append(9)]],
    ['out of order after a compaction before the start', [compactTo(1), append(2)]],
  ])('rejects an entry %s', (_where, ops) => {
    expect(validate(...ops)).toMatch(/^append of \d to a log that ends at \d$/);
  });

  it.each<[string, readonly EncodedDiskOp[]]>([
    ['the next entries', [append(6), append(7)]],
    ['an entry that replaces a truncated one', [truncateFrom(4), append(4)]],
    ['the next entry after a partial compaction', [compactTo(4), append(6)]],
    ['any index after the whole log was compacted', [compactTo(5), append(90), append(91)]],
    ['any index after the whole log was truncated', [truncateFrom(1), append(20), append(21)]],
  ])('accepts %s', (_which, ops) => {
    expect(validate(...ops)).toBeNull();
  });

  it('rejects a snapshot or a batch that exceeds its size limit', () => {
    expect(validate(snapshot(3, maxSnapshotBytes))).toBeNull();
    expect(validate(snapshot(3, maxSnapshotBytes + 1))).toContain('a snapshot of');
    const half = value(maxDiskBatchBytes / 2);
    const halves: readonly EncodedDiskOp[] = ['a', 'b'].map((key) => ({ kind: 'set', key, value: half }));
    expect(validate(...halves)).toBeNull();
    expect(validate(...halves, set('c', 1))).toContain('a batch of more than');
  });
});

describe('DiskArea size', () => {
  it('depends only on the current contents, not on the writes that produced them', () => {
    const area = areaOf(
      ...[set('k', 500), set('other', 20), set('k', 30)],
      ...[append(1, 100), append(2, 200), append(3, 300), append(4, 400)],
      ...[compactTo(1), truncateFrom(4), snapshot(1, 1_000), snapshot(2, 50)],
    );
    const held = [set('k', 30), set('other', 20), append(2, 200), append(3, 300), snapshot(2, 50)];
    expect(area.bytes).toBe(areaOf(...held).bytes);
    expect(area.clone().bytes).toBe(area.bytes);
    expect(area.bytes).toBeGreaterThan(computeBatchSizeBytes(held));
    expect(area.bytes).toBeLessThan(computeBatchSizeBytes(held) + 200);
  });
});

describe('DiskArea.isEmpty', () => {
  it('is true only if the area has no values, no log entries and no snapshot', () => {
    expect(areaOf(append(1), compactTo(1)).isEmpty).toBe(true);
    for (const op of [set('k', 0), append(1), snapshot(0, 0)]) expect(areaOf(op).isEmpty).toBe(false);
  });
});
