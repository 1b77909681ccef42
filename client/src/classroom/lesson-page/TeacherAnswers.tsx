import { useState } from 'preact/hooks';
import type { Lesson, Scene } from '../../activities/lesson/lesson.js';
import { AnswerKey } from '../../activities/lesson/views/AnswerKey.js';
import { useStepText } from '../../activities/lesson/views/StepView.js';
import { Button } from '../../ui/Button.js';
import { scrollIntoView } from '../../ui/platform/scroll-into-view.js';
import { classroomText } from '../lesson/text.js';
import './classroom.css';

/**
 * Shows a teacher the answers to a step's question, but only on request, because the screen may be mirrored. Give it
 * a new `key` at every step, so that the next question's answers are hidden again.
 */
export function TeacherAnswers({ lesson, scene }: { readonly lesson: Lesson; readonly scene: Scene }) {
  const text = classroomText.value;
  const [isShown, setIsShown] = useState(false);
  const { choices } = useStepText(lesson)(scene);
  const answer = lesson.steps[scene.step]?.answer;
  if (choices === undefined || answer === undefined) return null;
  return (
    <section class="teacher-answers" aria-live="off">
      <Button onClick={() => setIsShown(!isShown)}>{isShown ? text.hideAnswers : text.showAnswers}</Button>
      {isShown && (
        <div ref={scrollIntoView}>
          <AnswerKey choices={choices} answer={answer} />
        </div>
      )}
    </section>
  );
}
