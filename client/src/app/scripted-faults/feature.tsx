import { type Cluster, isRunActive } from '../../cluster/cluster.js';
import { ActionButton } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { ManualPlayDialog, openManualPlay } from './manual-play/ManualPlayDialog.js';
import { crashWhileBroadcasting } from './mid-broadcast-crash.js';

/** The faults whose timing takes one of the course's scripts. */
export const scriptedFaults: Feature = {
  slots: {
    // A lab's breakpoints would keep the script waiting.
    nodeFaults: ({ cluster }, { member }) =>
      !hasScriptedHold(cluster) && <ActionButton action={crashWhileBroadcasting(member.id)} />,
    menuItems: () => <ActionButton action={openManualPlay} />,
    dialog: (_, { name }) => name === 'manual-play' && <ManualPlayDialog />,
  },
};

function hasScriptedHold(cluster: Cluster): boolean {
  const breakpoints = (isRunActive(cluster) && cluster.control?.breakpoints.list()) || [];
  return breakpoints.some(({ breakpoint }) => breakpoint.scripted && breakpoint.action === 'hold');
}
