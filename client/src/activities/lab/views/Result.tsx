import { ChoiceReply, StepBody } from '../../lesson/views/StepView.js';
import { findOutcome } from '../progress.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import { AbsentMembers } from './Prediction.js';
import './lab.css';

/** Shows a round's verdict. The reply to the prediction waits until the round is solved. */
export function Result({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, progress, round } = view;
  const outcome = findOutcome(driver.lab, progress);
  if (outcome === undefined) return <p role="alert">{text.unknown}</p>;
  const { isSolved } = outcome;
  const chosen = view.getPrediction();
  const absent = view.absent.filter((node) => progress.players.includes(node));
  const { question, choices } = round.text();
  return (
    <>
      <h2 data-verdict={outcome.verdict} class={`lab-verdict ${isSolved ? 'correct' : ''}`}>
        {outcome.summary}
      </h2>
      <StepBody text={{ body: outcome.explain(view.textFacts) }} />
      {isSolved && chosen !== undefined && chosen !== round.answer && (
        <p class="lab-missed muted">{text.predictionMissed}</p>
      )}
      {isSolved && chosen !== undefined && (
        <div class="lab-feedback">
          <p>
            {question}{' '}
            {chosen !== round.answer && <strong>{text.answer(choices[round.answer]?.label ?? '')}</strong>}
          </p>
          <ChoiceReply choices={choices} chosen={chosen} isCorrect={chosen === round.answer} />
        </div>
      )}
      {!isSolved && <p class="muted">{text.newClusterOnRetry}</p>}
      <AbsentMembers view={view} nodes={absent} />
    </>
  );
}
