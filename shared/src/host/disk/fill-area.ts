import { diskGroupBytesMax } from '../limits.js';
import type { Disk, StoredOp } from '../ports.js';
import { bytesOf } from './disk-area.js';

/** Replaces an area's contents with `ops`, discarding anything left by an interrupted earlier attempt. */
export function fillArea(
  disk: Disk,
  area: string,
  ops: readonly StoredOp[],
  done: (error: Error | null) => void,
): void {
  disk.remove(area, (stuck) => {
    if (stuck !== null) return done(stuck);
    disk.open(area, (refused) => {
      if (refused !== null) return done(refused);
      const batches = cut(ops);
      batches.forEach((batch, i) => {
        // Writes complete in order and all fail after a failure, so the last result covers them all.
        disk.write(area, batch, (failed) => {
          if (i === batches.length - 1) done(failed);
        });
      });
    });
  });
}

/** Splits operations into at least one batch, because a whole log may exceed the batch size limit. */
function cut(ops: readonly StoredOp[]): StoredOp[][] {
  const batches: StoredOp[][] = [[]];
  let bytes = 0;
  for (const op of ops) {
    const more = bytesOf([op]);
    if (bytes > 0 && bytes + more > diskGroupBytesMax) {
      batches.push([]);
      bytes = 0;
    }
    batches.at(-1)?.push(op);
    bytes += more;
  }
  return batches;
}
