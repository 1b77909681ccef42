import * as v from 'valibot';
import { CounterSchema, type RunId } from '../../core/index.js';
import { opsOf } from '../disk/disk-area.js';
import { fillArea } from '../disk/fill-area.js';
import type { Disk, StoredOp } from '../ports.js';
import { decodeImage, encodeImage } from './image-bytes.js';

/** For each area the writes that bring an empty one there. */
type Areas = readonly (readonly [area: string, ops: readonly StoredOp[]])[];

const bytes = v.instance(Uint8Array);
const op = v.variant('kind', [
  v.strictObject({ kind: v.literal('set'), key: v.string(), value: bytes }),
  v.strictObject({ kind: v.literal('append'), index: CounterSchema, value: bytes }),
  v.strictObject({ kind: v.literal('snapshot'), index: CounterSchema, meta: bytes, data: bytes }),
]);
const AreasSchema: v.GenericSchema<unknown, Areas> = v.array(v.tuple([v.string(), v.array(op)]));

/**
 * Writes down what a disk holds of a run, to go with a host's image: together they are a node. That host has nothing under way there, and stands
 * still until this is done.
 */
export function diskImageOf(
  disk: Disk,
  run: RunId,
  done: (error: Error | null, image: Uint8Array) => void,
): void {
  const image: (readonly [string, readonly StoredOp[]])[] = [];
  disk.list((error, all) => {
    const [first, ...others] = all.filter((area) => area.startsWith(`${run}/`));
    if (error !== null || first === undefined) return done(error, encodeImage(image));
    const read = (area: string, left: readonly string[]): void =>
      disk.open(area, (failure, stored) => {
        image.push([area, [...opsOf(stored)]]);
        const [next, ...rest] = left;
        if (failure !== null || next === undefined) done(failure, encodeImage(image));
        else read(next, rest);
      });
    read(first, others);
  });
}

/** Has a disk hold what another held of a run, before a host goes on there. Throws `ImageError`; `done` hears what the disk says. */
export function fillDisk(disk: Disk, image: Uint8Array, done: (error: Error | null) => void): void {
  const areas = decodeImage(image, AreasSchema);
  if (areas.length === 0) return done(null);
  let left = areas.length;
  let failure: Error | null = null;
  for (const [area, ops] of areas)
    fillArea(disk, area, ops, (error) => {
      failure ??= error;
      left -= 1;
      if (left === 0) done(failure);
    });
}
