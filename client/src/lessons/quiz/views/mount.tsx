import { loadFonts, mountPage } from '../../../ui/mount-page.js';
import { QuizPage, type QuizSource } from './QuizPage.js';

/** Renders the quiz into an element. */
export function mountQuiz(runs: QuizSource, element: Element): void {
  loadFonts();
  mountPage(<QuizPage {...runs} />, element);
}
