import type { Disk, DiskAreaContents, EncodedDiskOp } from '../ports.js';
import { emptyAreaContents } from './disk-area.js';

/** Holds the number of the latest loss for which an area has been erased. No process sees this key. */
const lossesKey = 'disk-losses';
/**
 * The key of a process's restart counter, which belongs to the node's identity and survives a loss. A node that
 * reused its request or broadcast ids would have its new messages discarded as duplicates.
 */
const incarnationKey = 'incarnation';

/**
 * Opens the disk area of a node that has lost its disk `losses` times, and erases it unless that has been done for
 * the latest loss. `done` does not wait for the erasure: later writes follow it, and a crash only repeats it.
 */
export function openAfterDiskLoss(
  disk: Disk,
  area: string,
  losses: number,
  done: (error: Error | null, contents: DiskAreaContents, isErased: boolean) => void,
  onWriteError: (error: Error) => void,
): void {
  disk.open(area, (error, contents) => {
    const erased = Number(new TextDecoder().decode(contents.values.get(lossesKey)));
    const isCurrent = error !== null || erased >= losses;
    const values = new Map(
      [...contents.values].filter(([key]) => (isCurrent ? key !== lossesKey : key === incarnationKey)),
    );
    if (isCurrent) return done(error, { ...contents, values }, false);
    const ops: EncodedDiskOp[] = [...values].map(([key, value]) => ({ kind: 'set', key, value }));
    ops.push({ kind: 'set', key: lossesKey, value: new TextEncoder().encode(`${losses}`) });
    const check = (failure: Error | null): void => {
      if (failure !== null) onWriteError(failure);
    };
    disk.remove(area, check);
    disk.open(area, check);
    disk.write(area, ops, check);
    done(null, { ...emptyAreaContents, values }, true);
  });
}
