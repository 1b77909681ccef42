import { Button } from '../../../ui/Button.js';
import { ChoiceReply, StepBody } from '../../player/StepView.js';
import { findOutcome } from '../progress.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import { AbsentMembers } from './Prediction.js';
import './lab.css';

/** Shows a round's verdict. The reply to the prediction waits until the round is solved. */
export function Result({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, active, shared, progress, round, act } = view;
  const outcome = findOutcome(driver.lab, progress);
  if (outcome === undefined) return <p role="alert">{text.unknown}</p>;
  const { isSolved } = outcome;
  const chosen = view.getPrediction();
  const absent = view.absent.filter((node) => progress.players.includes(node));
  const nextLabel = progress.round < driver.lab.rounds.length ? text.next : text.finish;
  const proceed = () =>
    isSolved ? driver.open(progress.round + 1, shared.progress) : active.restart(progress);
  return (
    <>
      <h2 data-verdict={outcome.verdict} class={`lab-verdict ${isSolved ? 'correct' : ''}`}>
        {outcome.summary}
      </h2>
      <StepBody text={{ body: outcome.explain(view.textFacts) }} />
      {isSolved && chosen !== undefined && (
        <ChoiceReply choices={round.text().choices} chosen={chosen} isCorrect={chosen === round.answer} />
      )}
      <AbsentMembers view={view} nodes={absent} />
      {view.hasControls && (
        <div class="lab-buttons">
          <Button kind={absent.length === 0 ? 'main' : 'plain'} onClick={() => act(proceed)}>
            {isSolved ? nextLabel : text.tryAgain}
          </Button>
        </div>
      )}
    </>
  );
}

/** Lists the outcome of every round of a finished lab. */
export function LabSummary({ view: { driver, progress, hasControls, getPrediction, act } }: LabViewProps) {
  const text = labsText.value;
  return (
    <ol class="lab-summary">
      {driver.lab.rounds.map((round, i) => (
        <li key={i}>
          <p>
            <strong>{round.text().title}</strong>
            {findOutcome(driver.lab, progress, i + 1)?.summary ?? text.skipped}
            {getPrediction(i + 1) === round.answer && <small>{text.predictedCorrectly}</small>}
          </p>
          {hasControls && (
            <Button kind="quiet" onClick={() => act(() => driver.open(i + 1, progress))}>
              {text.playAgain}
            </Button>
          )}
        </li>
      ))}
    </ol>
  );
}
