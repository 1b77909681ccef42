import { ActionButton } from '../../screens/actions/action.js';
import type { Feature } from '../../screens/feature.js';
import { canManageRoom, getRoomLesson, isTeacher } from '../../stores/room.js';
import { RecordingPrompt } from './RecordingPrompt.js';
import { SaveRunButtons } from './SaveRunButtons.js';
import { listUnsavedRecordings, saveRecording } from './unsaved-recordings.js';

/** Saves the displayed run to a file, which `RecordedPage` can open. */
export const recordings: Feature = {
  unsavedData: listUnsavedRecordings,
  slots: {
    notices: ({ room }) => isTeacher(room) && <RecordingPrompt />,
    belowEventLog: ({ navigation }) => !navigation.isProjector && <SaveRunButtons />,
    // A lesson has no Events panel.
    menuItems: ({ room }) =>
      getRoomLesson(room) !== null && canManageRoom(room) && <ActionButton action={saveRecording} />,
  },
};
