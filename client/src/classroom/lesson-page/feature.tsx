import { useEffect } from 'preact/hooks';
import { chooseByKey } from '../../activities/lesson/actions.js';
import { isActionAvailable } from '../../workbench/actions/action.js';
import { toggleProjector, toggleRoomCode } from '../../workbench/actions/page-actions.js';
import type { Feature } from '../../workbench/feature.js';
import { useStores } from '../../workbench/stores/index.js';
import { getRoomInfo, getRoomLesson } from '../../workbench/stores/room.js';
import {
  chooseLesson,
  createBackAction,
  createPrimaryAction,
  isTeaching,
  resumeTeaching,
} from '../lesson/actions.js';
import { findAssignedLesson, resolveClassLesson } from '../lesson/class-lesson.js';
import { ClassroomPage } from './ClassroomPage.js';
import { shownGroupLesson } from './GroupLesson.js';
import { LessonList, TeachCard } from './LessonList.js';

/** Teaches the guided lessons to the whole class on the room's tabs, or to each group in a simulation. */
export const classroom: Feature = {
  slots: {
    aboveStart: (stores) => isActionAvailable(chooseLesson, stores) && <TeachCard />,
    dialog: (_, { name }) => name === 'lessons' && <LessonList />,
    page: ({ room }) =>
      (getRoomLesson(room) ?? findAssignedLesson(getRoomInfo(room))) !== undefined && <ClassroomPage />,
    background: ({ room }) => {
      const lesson = resolveClassLesson(getRoomInfo(room));
      return lesson !== null && isTeaching({ room }, lesson) && <ResumeTeaching />;
    },
  },
  // The usual shortcuts, such as the one that resumes the run, would interfere with the script.
  replacementActions: (stores) => {
    const lesson = resolveClassLesson(getRoomInfo(stores.room)) ?? shownGroupLesson.value;
    return (
      lesson && [
        createPrimaryAction(stores, lesson),
        createBackAction(lesson),
        chooseByKey,
        toggleProjector,
        toggleRoomCode,
      ]
    );
  },
};

/** Continues the teacher's lesson after a reload. Renders nothing. */
function ResumeTeaching() {
  const { room, commands } = useStores();
  useEffect(() => commands.actInBackground(() => resumeTeaching({ room })), [room, commands]);
  return null;
}
