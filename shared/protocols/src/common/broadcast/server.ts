import * as v from 'valibot';
import type { DiskContents, Effect, WriteId } from '../../core/index.js';
import { nonNegativeIntegerSchema } from './schemas.js';

const incarnationKey = 'incarnation';

/**
 * Returns the node's last incarnation number from disk, or 0 if there is none. Throws if the stored value is
 * invalid.
 */
export function readIncarnation(disk: DiskContents): number {
  return v.parse(nonNegativeIntegerSchema, disk.values[incarnationKey] ?? 0);
}

/**
 * Returns the effect that persists a new incarnation number. The number may be used only once the write is
 * durable, so that a restart picks a higher one.
 */
export function writeIncarnation(write: WriteId, incarnation: number): Effect<never> {
  return { type: 'persist', write, ops: [{ kind: 'set', key: incarnationKey, value: incarnation }] };
}
