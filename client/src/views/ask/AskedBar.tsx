import { runStrings } from '../../strings/index.js';
import { Sentence } from '../parts/Sentence.js';
import { useScreen } from '../screen.js';
import { AskControls } from './AskControls.js';
import { wordsOfQuestion } from './question-words.js';

/** Shows this tab's own poll and its controls on screens other than the cluster view. */
export function AskedBar() {
  const screen = useScreen();
  const question = screen.question.value;
  if (question === null || !screen.hasAsked) return null;
  return (
    <section class="asked-bar">
      <div>
        <h2>
          <Sentence text={wordsOfQuestion(screen, question).ask} />
        </h2>
        <p>{runStrings.value.questions.answered(question.answered, question.asked)}</p>
      </div>
      <AskControls question={question} />
    </section>
  );
}
