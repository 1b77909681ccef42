import type { NodeId } from '../../core/index.js';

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
