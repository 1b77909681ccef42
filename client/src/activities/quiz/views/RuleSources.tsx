import { formatRoute } from '../../../ui/platform/routes.js';
import type { CourseEntry } from '../../lesson/lesson.js';
import { quizText } from '../text.js';
import './quiz.css';

type Props = {
  /** The paper and its section. */
  readonly source: string;
  /** The lesson that explains the rule, if the learner broke it. */
  readonly lesson: CourseEntry | undefined;
};

/** Says where a rule is explained. */
export function RuleSources({ source, lesson }: Props) {
  return (
    <>
      {lesson !== undefined && (
        <p>
          <a class="quiz-lesson" href={formatRoute('lesson', { lesson: lesson.id })}>
            {quizText.value.lesson(lesson.lesson.text.value.title)}
          </a>
        </p>
      )}
      <p class="quiz-note">{source}</p>
    </>
  );
}
