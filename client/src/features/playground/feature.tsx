import { ActionButton } from '../../screens/actions/action.js';
import type { Feature } from '../../screens/feature.js';
import { BranchButtons, undoLastAction } from './BranchButtons.js';
import { BranchControls } from './BranchControls.js';
import { ExportRunButton } from './ExportRunButton.js';
import { OwnNodeSelect } from './OwnNodeSelect.js';
import { PastMessageButtons } from './PastMessageButtons.js';
import { PlaygroundSetup, RecordingViewerLink } from './PlaygroundSetup.js';
import { openShareDialog, ShareDialog, shareDialogName } from './ShareDialog.js';

/** The controls that only a simulated cluster has: its setup, the own node, undo, branches and sharing. */
export const playground: Feature = {
  slots: {
    standaloneSetup: () => <PlaygroundSetup />,
    lobbyMenuItems: ({ room }) => room === null && <RecordingViewerLink />,
    menuItems: () => (
      <>
        <ActionButton action={openShareDialog} />
        <ExportRunButton />
      </>
    ),
    dialog: (_, { name }) => name === shareDialogName && <ShareDialog />,
    aboveCommandInput: () => <OwnNodeSelect />,
    belowTimeline: () => <BranchControls />,
    clusterButtons: ({ cluster }) => cluster.rewind !== null && <BranchButtons rewind={cluster.rewind} />,
    messageButtons: ({ cluster, viewStore }, props) =>
      cluster.rewind !== null && viewStore.past.shown.value !== null && <PastMessageButtons {...props} />,
  },
  actions: [undoLastAction],
};
