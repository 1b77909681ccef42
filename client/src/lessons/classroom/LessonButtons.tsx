import { useLayoutEffect, useRef } from 'preact/hooks';
import { ActionButton } from '../../screens/actions/action.js';
import { useStores } from '../../stores/index.js';
import { Menu } from '../../ui/Menu.js';
import { createContinueAction } from '../plans/actions.js';
import {
  chooseLesson,
  createBackAction,
  createExportAction,
  createPrimaryAction,
  createRepeatAction,
  createRerunAction,
  createSkipAction,
  hasJustAdvanced,
  leaveLessonAction,
} from './actions.js';
import { type ClassLesson, getShownLesson, isLastStep } from './class-lesson.js';
import { minPressIntervalMs } from './teaching-session.js';
import { classroomText } from './text.js';
import './classroom.css';

/** The buttons of a class's teachers, or of a group's members. */
export function LessonButtons({ lesson }: { readonly lesson: ClassLesson }) {
  const stores = useStores();
  const text = classroomText.value;
  const isLed = lesson.group === undefined;
  const planned =
    isLed && lesson.status === 'waiting' && isLastStep(getShownLesson(lesson))
      ? createContinueAction(stores)
      : undefined;
  useDoublePressGuard(lesson);
  return (
    <>
      <Menu title={isLed ? '⋯' : text.menuTitle} label={text.menu}>
        <ActionButton action={createRepeatAction(lesson)} />
        <ActionButton action={createSkipAction(lesson)} />
        <ActionButton action={createRerunAction(lesson, () => text.restart, { step: 1 })} />
        {isLed && <ActionButton action={createExportAction(lesson)} />}
        {isLed && <ActionButton action={{ ...chooseLesson, label: () => text.chooseAnother }} />}
        {isLed && <ActionButton action={leaveLessonAction} />}
      </Menu>
      <ActionButton action={createBackAction(lesson)} />
      {!isLed && isLastStep(getShownLesson(lesson)) && (
        <p class="lesson-finished" role="status">
          {text.finished}
        </p>
      )}
      <ActionButton action={planned ?? createPrimaryAction(stores, lesson)} />
    </>
  );
}

/** Sets `hasJustAdvanced` for a moment after each update of a group's lesson. */
function useDoublePressGuard({ group }: ClassLesson): void {
  const first = useRef(group?.revision);
  useLayoutEffect(() => {
    if (group?.revision === first.current) return undefined;
    hasJustAdvanced.value = true;
    const end = (): void => {
      clearTimeout(timer);
      hasJustAdvanced.value = false;
    };
    const timer = setTimeout(end, minPressIntervalMs);
    return end;
  }, [group?.revision]);
}
