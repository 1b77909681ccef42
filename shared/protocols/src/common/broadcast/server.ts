import * as v from 'valibot';
import type { DiskContents, Effect, NodeId, WriteId } from '../../core/index.js';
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

/**
 * Maximum number of senders whose delivery counts the UI lists individually. Other senders are included only
 * in the total.
 */
const maxOriginsShown = 64;

/** Returns the number of delivered broadcasts for display, in total and per origin. */
export function summariseDeliveries(counts: readonly (readonly [origin: NodeId, delivered: number])[]): {
  readonly [name: string]: number;
} {
  const shown: { [name: string]: number } = {
    delivered: counts.reduce((sum, [, delivered]) => sum + delivered, 0),
  };
  for (const [origin, delivered] of counts.slice(0, maxOriginsShown))
    shown[`delivered of ${origin}`] = delivered;
  return shown;
}
