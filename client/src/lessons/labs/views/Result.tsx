import { getOwn } from '@quorate/shared/core';
import { useRoom } from '../../../stores/index.js';
import { canManageRoom } from '../../../stores/room.js';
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

/** Shows a finished lab's conclusion, and the outcome, question and answer of every round that was played. */
export function LabSummary({ view }: LabViewProps) {
  const text = labsText.value;
  const room = useRoom();
  const { driver, progress, hasControls, getPrediction, act } = view;
  return (
    <>
      <StepBody text={{ body: driver.lab.text.value.conclusion }} />
      <ol class="lab-summary">
        {driver.lab.rounds.map((round, i) => {
          const { title, question, choices } = round.text();
          const outcome = findOutcome(driver.lab, progress, i + 1);
          const answer = choices[round.answer];
          const predicted = getOwn(choices, getPrediction(i + 1) ?? '');
          return (
            <li key={i}>
              <p>
                <strong>{title}</strong>
                {outcome?.summary ?? text.skipped}
              </p>
              {hasControls && (
                <Button kind="quiet" onClick={() => act(() => driver.open(i + 1, progress))}>
                  {text.playAgain}
                </Button>
              )}
              {outcome !== undefined && answer !== undefined && (
                <p class="lab-takeaway">
                  <span class="muted">{question}</span>
                  {text.answer(answer.label)} {answer.reply}
                  {predicted !== undefined &&
                    (predicted === answer ? (
                      <small>{text.predictedCorrectly}</small>
                    ) : (
                      <span class="muted">{text.predictedOther(predicted.label)}</span>
                    ))}
                </p>
              )}
            </li>
          );
        })}
      </ol>
      {!view.isAlone && view.member !== null && !canManageRoom(room) && (
        <p class="hint">{text.whatFollows}</p>
      )}
    </>
  );
}
