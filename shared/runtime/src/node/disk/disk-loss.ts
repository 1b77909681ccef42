import type { DiskContents } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import type { Disk, DiskAreaContents } from '../ports.js';
import { emptyAreaContents } from './disk-area.js';
import { decodeDiskContents } from './disk-codec.js';

/** Holds the number of the latest loss for which an area has been erased. No process sees this key. */
const lossesKey = 'disk-losses';

type DiskLoss = {
  /** How often the node has lost its disk in this run. */
  readonly count: number;
  /** See `Process.retainAfterDiskLoss`. */
  readonly retain: (disk: DiskContents) => DiskContents['values'] | undefined;
  readonly onWriteError: (error: Error) => void;
};

/**
 * Opens the disk area of a node that has lost its disk, and erases it unless that has been done for the latest loss.
 * `done` does not wait for the erasure: later writes follow it, and a crash only repeats it.
 *
 * A process's restart counter belongs to the node's identity and survives. A node that reused its request or broadcast
 * ids would have its new messages discarded as duplicates.
 */
export function openAfterDiskLoss(
  disk: Disk,
  area: string,
  { count, retain, onWriteError }: DiskLoss,
  done: (error: Error | null, contents: DiskAreaContents, isErased: boolean) => void,
): void {
  disk.open(area, (error, contents) => {
    const erased = contents.values.get(lossesKey);
    if (error !== null || (erased !== undefined && Number(decodeValue(erased)) >= count)) {
      const values = new Map([...contents.values].filter(([key]) => key !== lossesKey));
      return done(error, { ...contents, values }, false);
    }
    const lost = decodeDiskContents(contents);
    const { incarnation } = lost.values;
    const kept = Object.entries({ ...(incarnation !== undefined && { incarnation }), ...retain(lost) });
    const values = new Map(kept.map(([key, value]) => [key, encodeValue(value)]));
    const written = new Map(values).set(lossesKey, encodeValue(count));
    const check = (failure: Error | null): void => {
      if (failure !== null) onWriteError(failure);
    };
    disk.remove(area, check);
    disk.open(area, check);
    disk.write(
      area,
      [...written].map(([key, value]) => ({ kind: 'set', key, value })),
      check,
    );
    done(null, { ...emptyAreaContents, values }, true);
  });
}
