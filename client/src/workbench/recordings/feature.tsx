import type { Feature } from '../feature.js';
import { canManageRoom, showsLessonOrLab } from '../stores/room.js';
import { SaveRunButtons } from './SaveRunButtons.js';

/** Saves the displayed run to a file, which `RecordedPage` can open. */
export const recordings: Feature = {
  slots: {
    menuItems: ({ room }) => (!showsLessonOrLab(room) || canManageRoom(room)) && <SaveRunButtons />,
  },
};
