import type { Disk, EncodedDiskOp } from '@quorate/runtime';

const area = 'server';

/** The size of a log entry that makes a disk compact its records once the entry has been discarded. */
export const largeEntryBytes = 4 * 1024 * 1024;

export function appendEntry(index: number, bytes = 1): EncodedDiskOp {
  return { kind: 'append', index, value: new Uint8Array(bytes) };
}

/** Opens the test's disk area and resolves to the indexes in its log. */
export function openLog(disk: Disk): Promise<number[]> {
  return new Promise((resolve, reject) =>
    disk.open(area, (error, { log }) =>
      error === null ? resolve(log.map(({ index }) => index)) : reject(error),
    ),
  );
}

/** Writes one batch to the test's disk area and resolves when the disk reports it as durable. */
export function writeBatch(disk: Disk, ...ops: readonly EncodedDiskOp[]): Promise<void> {
  return new Promise((resolve, reject) =>
    disk.write(area, ops, (error) => (error === null ? resolve() : reject(error))),
  );
}
