import { ActionButton } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { ManualPlayDialog, openManualPlay } from './manual-play/ManualPlayDialog.js';
import { crashWhileBroadcasting } from './mid-broadcast-crash.js';

/** The faults whose timing takes one of the course's scripts. */
export const scriptedFaults: Feature = {
  slots: {
    nodeFaults: (_, { member }) => <ActionButton action={crashWhileBroadcasting(member.id)} />,
    menuItems: () => <ActionButton action={openManualPlay} />,
    dialog: (_, { name }) => name === 'manual-play' && <ManualPlayDialog />,
  },
};
