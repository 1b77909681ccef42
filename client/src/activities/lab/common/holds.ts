import type { NodeId } from '@quorate/shared/core';
import { requireControl } from '../../../cluster/cluster.js';
import type { Stage } from '../../stage/stage.js';

/** Selects the breakpoints on one kind of message that list this sender or this receiver. */
type HoldFilter = { readonly kind: string } & ({ readonly from: NodeId } | { readonly to: NodeId });

function listHolds({ cluster }: Stage, filter: HoldFilter) {
  return requireControl(cluster)
    .breakpoints.list()
    .filter(
      ({ breakpoint: { on, nodes } }) =>
        on.event === 'send' &&
        on.kind === filter.kind &&
        ('from' in filter ? nodes?.includes(filter.from) : on.to?.includes(filter.to)),
    );
}

export function isHeld(stage: Stage, filter: HoldFilter): boolean {
  return listHolds(stage, filter).length > 0;
}

/** Removes the matching breakpoints, whichever page has set them. */
export async function releaseHeld(stage: Stage, filter: HoldFilter): Promise<void> {
  for (const { id } of listHolds(stage, filter))
    await stage.control(({ breakpoints }) => breakpoints.remove(id));
}
