import { useEffect } from 'preact/hooks';
import { isActionAvailable } from '../../screens/actions/action.js';
import { toggleProjector, toggleRoomCode } from '../../screens/actions/page-actions.js';
import type { Feature } from '../../screens/feature.js';
import { useStores } from '../../stores/index.js';
import { getRoomInfo, getRoomLesson, requireRoom } from '../../stores/room.js';
import { chooseByKey } from '../player/actions.js';
import {
  chooseLesson,
  createBackAction,
  createPrimaryAction,
  isTeaching,
  resumeTeaching,
} from './actions.js';
import { ClassroomPage } from './ClassroomPage.js';
import { findAssignedLesson, resolveClassLesson } from './class-lesson.js';
import { GroupLessonDriver } from './group-lesson-driver.js';
import { LessonList } from './LessonList.js';
import { TeachCard } from './TeachCard.js';

/** Teaches the guided lessons on a room's tabs, to the whole class or to each group. */
export const classroom: Feature = {
  slots: {
    aboveStart: (stores) => isActionAvailable(chooseLesson, stores) && <TeachCard />,
    dialog: (_, { name }) => name === 'lessons' && <LessonList />,
    page: ({ room }) =>
      (getRoomLesson(room) ?? findAssignedLesson(getRoomInfo(room))) !== undefined && <ClassroomPage />,
    background: ({ room }) => {
      const info = getRoomInfo(room);
      const lesson = resolveClassLesson(info);
      if (lesson !== null && isTeaching({ room }, lesson)) return <ResumeTeaching />;
      return info?.group?.own === true && findAssignedLesson(info) !== undefined && <DriveGroupLesson />;
    },
  },
  // The usual shortcuts, such as the one that resumes the run, would interfere with the script.
  replacementActions: (stores) => {
    const lesson = resolveClassLesson(getRoomInfo(stores.room));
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

/** Runs this member's `GroupLessonDriver`. Renders nothing. */
function DriveGroupLesson() {
  const { room, commands } = useStores();
  useEffect(() => {
    const driver = new GroupLessonDriver(requireRoom(room));
    commands.actInBackground(() => driver.run());
    return () => driver.stop();
  }, [room, commands]);
  return null;
}
