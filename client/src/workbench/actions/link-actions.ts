import {
  createBidirectionalFaults,
  exemptLink,
  listLinkFaults,
} from '../../cluster/state/faults/node-faults.js';
import type { LinkEnds } from '../../figure/shapes.js';
import type { Stores } from '../stores/index.js';
import { type Action, controlRun } from './action.js';
import { actionText } from './action.text.js';

/* The actions on the link between two nodes. */

/** Cuts, slows or restores one link. A fault that also affects other links remains on those. */
export function changeLink(ends: LinkEnds, change: 'cut' | 'delay' | 'restore'): Action {
  return {
    label: () => actionText.value.link[change],
    kind: () => (change === 'restore' ? 'main' : 'plain'),
    isAvailable: ({ cluster }) => {
      const active = listLinkFaults(cluster.faults.value, ends);
      return change === 'restore' ? active.length > 0 : active.every(({ fault }) => fault.kind !== change);
    },
    perform: controlRun(({ faults }, run, { cluster, roster }) => {
      const active = listLinkFaults(cluster.faults.value, ends);
      const nodes = roster.nodes.value.filter((id) => roster.tab(id) !== undefined);
      const kept = active.flatMap(({ fault }) => exemptLink(fault, ends, nodes));
      const added = change === 'restore' ? [] : createBidirectionalFaults(change, ...ends);
      return faults.replace(
        active.map(({ id }) => id),
        [...kept, ...added],
        run,
      );
    }),
  };
}

const listAll = ({ cluster }: Stores) => cluster.faults.value.filter(({ fault }) => fault.kind !== 'clock');

export const restoreAllLinks: Action = {
  label: () => actionText.value.link.restoreAll,
  isAvailable: (stores) => listAll(stores).length > 0,
  perform: controlRun(({ faults }, run, stores) =>
    faults.replace(
      listAll(stores).map(({ id }) => id),
      [],
      run,
    ),
  ),
};
