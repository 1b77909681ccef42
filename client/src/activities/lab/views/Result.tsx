import { getOwn } from '@quorate/shared/core';
import { TextWithTerms } from '../../glossary/TextWithTerms.js';
import { findOutcome } from '../progress.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import { Proceed } from './Proceed.js';
import { RoundScreen } from './RoundScreen.js';
import './lab.css';

/** Shows a round's verdict above its picture. The reply to the prediction waits until the round is solved. */
export function Result({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, progress, round } = view;
  const outcome = findOutcome(driver.lab, progress);
  if (outcome === undefined)
    return (
      <p class="lab-text" role="alert">
        {text.unknown}
      </p>
    );
  const { isSolved, verdict } = outcome;
  const isDrawn = round.drawnVerdicts?.includes(verdict) ?? isSolved;
  return (
    <RoundScreen
      view={view}
      View={round.Result && (isDrawn ? round.Result : NoPicture)}
      sentence={
        <>
          <h2 data-verdict={verdict} class={`lab-verdict ${isSolved ? 'correct' : ''}`}>
            {outcome.summary}
          </h2>
          <TextWithTerms text={outcome.explain(view.textFacts)} />
        </>
      }
      actions={
        <>
          {isSolved ? <Feedback view={view} /> : <p class="lab-status">{text.newClusterOnRetry}</p>}
          <Proceed view={view} />
        </>
      }
    />
  );
}

function NoPicture() {
  return null;
}

function Feedback({ view: { round, getPrediction } }: LabViewProps) {
  const text = labsText.value;
  const { question, choices } = round.text();
  const [chosen, correct] = [getOwn(choices, getPrediction() ?? ''), choices[round.answer]];
  if (chosen === undefined || correct === undefined) return null;
  return (
    <p class="lab-feedback">
      {question} <strong>{correct.label}.</strong>{' '}
      {chosen === correct ? text.predictedCorrectly : text.predictedOther(chosen.label)}. {chosen.reply}
    </p>
  );
}
