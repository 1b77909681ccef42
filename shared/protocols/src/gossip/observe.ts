import { summariseDeliveries } from '../common/broadcast/observe.js';
import { emptyLogObservation, formatNodeList, type Observation } from '../core/index.js';
import type { GossipState } from './state.js';

/**
 * Returns the summary of a node that the UI displays: its views, its tree links and its message counts per
 * origin.
 */
export function summariseStateForDisplay(state: GossipState): Observation {
  const { origin, store } = state;
  const counts = new Map<string, number>();
  for (const { origin: from, ranges } of Object.values(store.streams)) {
    const received = ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);
    counts.set(from, (counts.get(from) ?? 0) + received);
  }
  const common = {
    incarnation: origin.incarnation,
    broadcast: origin.nextSequence - 1,
    stored: store.order.length,
    held: store.heldCount,
    ...summariseDeliveries([...counts]),
  };
  if (state.kind === 'fan-out') {
    return { ...emptyLogObservation, role: 'member', detail: { linked: state.linked.length, ...common } };
  }
  const { membership, tree } = state;
  return {
    ...emptyLogObservation,
    role: 'member',
    detail: {
      eager: tree.eager.join(' '),
      lazy: tree.lazy.join(' '),
      passive: formatNodeList(membership.passive),
      lost: membership.lost.join(' '),
      missing: tree.missingCount,
      ...common,
    },
  };
}
