import { useScreen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { PollControls } from './PollControls.js';
import { getPollText } from './poll-text.js';

/** Shows the poll that this tab started, with its controls, on screens other than the cluster view. */
export function PollBar() {
  const screen = useScreen();
  const question = screen.poll.value;
  if (question === null || !screen.isPollOwner) return null;
  return (
    <section class="poll-bar">
      <div>
        <h2>
          <Sentence text={getPollText(screen, question).ask} />
        </h2>
        <p>{runStrings.value.polls.answered(question.answered, question.participants)}</p>
      </div>
      <PollControls question={question} />
    </section>
  );
}
