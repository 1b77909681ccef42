import * as v from 'valibot';
import { CounterSchema, type RunId } from '../../core/index.js';
import { contentsToOps } from '../disk/disk-area.js';
import { overwriteDiskArea } from '../disk/fill-area.js';
import type { Disk, EncodedDiskOp } from '../ports.js';
import { decodeCheckpoint, encodeCheckpoint } from './checkpoint-codec.js';

/**
 * The name of each disk area (the storage of one process), with the write operations that recreate its
 * contents.
 */
type Areas = readonly (readonly [area: string, ops: readonly EncodedDiskOp[]])[];

const bytes = v.instance(Uint8Array);
const op = v.variant('kind', [
  v.strictObject({ kind: v.literal('set'), key: v.string(), value: bytes }),
  v.strictObject({ kind: v.literal('append'), index: CounterSchema, value: bytes }),
  v.strictObject({ kind: v.literal('snapshot'), index: CounterSchema, meta: bytes, data: bytes }),
]);
const AreasSchema: v.GenericSchema<unknown, Areas> = v.array(v.tuple([v.string(), v.array(op)]));

/**
 * Serialises everything that one protocol run has stored on this node's disk. The runtime must stay paused,
 * with no pending disk operations, until `done` is called.
 */
export function exportDisk(
  disk: Disk,
  run: RunId,
  done: (error: Error | null, exported: Uint8Array) => void,
): void {
  const exported: (readonly [string, readonly EncodedDiskOp[]])[] = [];
  disk.list((error, all) => {
    const [first, ...others] = all.filter((area) => area.startsWith(`${run}/`));
    if (error !== null || first === undefined) return done(error, encodeCheckpoint(exported));
    const read = (area: string, left: readonly string[]): void =>
      disk.open(area, (failure, stored) => {
        exported.push([area, [...contentsToOps(stored)]]);
        const [next, ...rest] = left;
        if (failure !== null || next === undefined) done(failure, encodeCheckpoint(exported));
        else read(next, rest);
      });
    read(first, others);
  });
}

/**
 * Writes the output of `exportDisk` to a disk, before a runtime is restored on it. Throws a `CheckpointError`
 * for invalid input and passes disk errors to `done`.
 */
export function importDisk(disk: Disk, exported: Uint8Array, done: (error: Error | null) => void): void {
  const areas = decodeCheckpoint(exported, AreasSchema);
  if (areas.length === 0) return done(null);
  let left = areas.length;
  let failure: Error | null = null;
  for (const [area, ops] of areas)
    overwriteDiskArea(disk, area, ops, (error) => {
      failure ??= error;
      left -= 1;
      if (left === 0) done(failure);
    });
}
