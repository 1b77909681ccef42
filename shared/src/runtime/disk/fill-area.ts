import { maxGroupCommitBytes } from '../limits.js';
import type { Disk, EncodedDiskOp } from '../ports.js';
import { computeBatchSizeBytes } from './disk-area.js';

/** Replaces everything in a disk area (the storage of one process) with the data that `ops` write. */
export function overwriteDiskArea(
  disk: Disk,
  area: string,
  ops: readonly EncodedDiskOp[],
  done: (error: Error | null) => void,
): void {
  disk.remove(area, (removeError) => {
    if (removeError !== null) return done(removeError);
    disk.open(area, (openError) => {
      if (openError !== null) return done(openError);
      const batches = splitIntoBatches(ops);
      batches.forEach((batch, i) => {
        // Writes complete in order and all fail after a failure, so the last result covers them all.
        disk.write(area, batch, (writeError) => {
          if (i === batches.length - 1) done(writeError);
        });
      });
    });
  });
}

/** Splits disk operations into batches that fit the size limit. Always returns at least one batch. */
function splitIntoBatches(ops: readonly EncodedDiskOp[]): EncodedDiskOp[][] {
  const batches: EncodedDiskOp[][] = [[]];
  let bytes = 0;
  for (const op of ops) {
    const more = computeBatchSizeBytes([op]);
    if (bytes > 0 && bytes + more > maxGroupCommitBytes) {
      batches.push([]);
      bytes = 0;
    }
    batches.at(-1)?.push(op);
    bytes += more;
  }
  return batches;
}
