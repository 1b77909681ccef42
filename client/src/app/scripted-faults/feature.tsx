import { ActionButton } from '../../workbench/actions/action.js';
import type { Feature } from '../../workbench/feature.js';
import { ManualPlayDialog, openManualPlay } from './ManualPlayDialog.js';

/** The faults whose timing takes one of the course's scripts. */
export const scriptedFaults: Feature = {
  slots: {
    menuItems: () => <ActionButton action={openManualPlay} />,
    dialog: (_, { name }) => name === 'manual-play' && <ManualPlayDialog />,
  },
};
