import type { Stores } from '../../../stores/index.js';

/**
 * Returns whether the cluster is paused for a classroom poll. The UI then hides its explanations, because
 * they would give the answer away.
 */
export function isPollPending({ cluster, connection }: Stores<'cluster' | 'connection'>): boolean {
  const { paused, stoppedAt } = cluster.status.value;
  return paused && stoppedAt === 'poll' && connection !== null;
}
