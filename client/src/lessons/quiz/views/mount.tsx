import '../../../screens/styles/index.css';
import '../../../screens/styles/epochs.css';
import '../../../screens/styles/quiz.css';
import { render } from 'preact';
import { restoreLanguage } from '../../../strings/index.js';
import { applyTheme, theme } from '../../../ui/theme.js';
import { QuizPage, type QuizSource } from './QuizPage.js';

/** Renders the quiz into an element. */
export function mountQuiz(runs: QuizSource, element: Element): void {
  applyTheme(theme.peek());
  import('../../../ui/fonts.js').catch((cause: unknown) =>
    console.warn('The fonts could not be loaded:', cause),
  );
  const show = (): void => render(<QuizPage {...runs} />, element);
  restoreLanguage().then(show, (cause: unknown) => {
    console.warn(cause);
    show();
  });
}
