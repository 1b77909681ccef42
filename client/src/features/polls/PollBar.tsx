import { useCluster, useRoom, useRoster } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { PollControls } from './PollControls.js';
import { getPoll, isPollOwner } from './poll-state.js';
import { getPollText } from './poll-text.js';
import { pollsText } from './text.js';
import './polls.css';

/** Shows the poll that this tab started, with its controls, on screens other than the cluster view. */
export function PollBar() {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const question = getPoll(room);
  if (question === null || !isPollOwner(room)) return null;
  return (
    <section class="poll-bar">
      <div>
        <h2>
          <Sentence text={getPollText({ cluster, roster }, question).ask} />
        </h2>
        <p>{pollsText.value.answered(question.answered, question.participants)}</p>
      </div>
      <PollControls question={question} />
    </section>
  );
}
