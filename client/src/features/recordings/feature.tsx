import { ActionButton } from '../../screens/actions/action.js';
import type { Feature } from '../../screens/feature.js';
import { canManageRoom, getRoomLesson } from '../../stores/room.js';
import { SaveRunButtons } from './SaveRunButtons.js';
import { saveRecording } from './save-recording.js';

/** Saves the displayed run to a file, which `RecordedPage` can open. */
export const recordings: Feature = {
  slots: {
    belowEventLog: ({ navigation }) => !navigation.isProjector && <SaveRunButtons />,
    // A lesson has no Events panel.
    menuItems: ({ room }) =>
      getRoomLesson(room) !== null && canManageRoom(room) && <ActionButton action={saveRecording} />,
  },
};
