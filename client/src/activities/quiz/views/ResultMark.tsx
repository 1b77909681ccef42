import { quizText } from '../text.js';
import './quiz.css';

/** A list item with a tick or a cross, for one answer. */
export function ResultMark({ isCorrect }: { readonly isCorrect: boolean }) {
  const { marks } = quizText.value;
  return (
    <li class={isCorrect ? 'quiz-mark right' : 'quiz-mark wrong'}>
      <span role="img" aria-label={isCorrect ? marks.correct : marks.incorrect}>
        {isCorrect ? '✓' : '✗'}
      </span>
    </li>
  );
}
