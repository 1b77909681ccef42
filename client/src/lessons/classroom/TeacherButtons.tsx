import { startDiscussion } from '../../features/polls/PollControls.js';
import { ActionButton } from '../../screens/actions/action.js';
import { useStores } from '../../stores/index.js';
import { Menu } from '../../ui/Menu.js';
import {
  chooseLesson,
  createPrimaryAction,
  createRepeatAction,
  createRerunAction,
  createSkipAction,
  isTeaching,
  leaveLessonAction,
} from './actions.js';
import type { ClassLesson } from './class-lesson.js';
import { StepPanelSelect } from './StepPanelSelect.js';
import { classroomText } from './text.js';

/** The buttons of the host and co-hosts. Only the tab that runs the script can advance the lesson. */
export function TeacherButtons({ lesson }: { readonly lesson: ClassLesson }) {
  const stores = useStores();
  const text = classroomText.value;
  return (
    <>
      <Menu title="⋯" label={text.menu}>
        <StepPanelSelect lesson={lesson} />
        <ActionButton action={createRepeatAction(lesson)} />
        <ActionButton action={createSkipAction(lesson)} />
        <ActionButton action={createRerunAction(lesson, () => text.restart, { step: 1 })} />
        <ActionButton action={{ ...chooseLesson, label: () => text.chooseAnother }} />
        <ActionButton action={leaveLessonAction} />
      </Menu>
      {lesson.poll?.phase === 'open' && isTeaching(stores, lesson) && (
        <ActionButton action={startDiscussion} />
      )}
      <ActionButton action={createPrimaryAction(stores, lesson)} />
    </>
  );
}
