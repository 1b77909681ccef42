import { getOwn } from '@quorate/protocols/core';
import { useState } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { saveLines } from '../../../ui/platform/save.js';
import { useRoom } from '../../../workbench/stores/index.js';
import { canChooseActivity } from '../../../workbench/stores/room.js';
import { stripTerms } from '../../glossary/terms.js';
import { StepBody } from '../../lesson/views/StepView.js';
import { findOutcome } from '../progress.js';
import { labsText } from '../text.js';
import { Confirmation } from './Confirmation.js';
import type { LabView, LabViewProps } from './lab-view.js';
import './lab.css';
import { ClusterView } from '../../../workbench/ClusterView.js';
import { StartingNodes } from './StartingNodes.js';

/** Shows a finished lab's conclusion, and the outcome, question and answer of every round that was played. */
export function LabSummary({ view }: LabViewProps) {
  const text = labsText.value;
  const room = useRoom();
  const [isExperimenting, setExperimenting] = useState(false);
  const { driver, hasControls, intervene } = view;
  const hasFreeRun = view.progress.players.length > 0;
  const experiment = (): void => {
    setExperimenting(true);
    if (!hasFreeRun) view.act(() => driver.startFreeRun(view.progress));
  };
  if (isExperimenting && hasFreeRun)
    return <FreeExperiment view={view} onLeave={() => setExperimenting(false)} />;
  return (
    <main class="lab-text">
      <StepBody text={{ body: driver.lab.text.value.conclusion }} />
      {hasControls && (
        <div class="lab-buttons">
          <Button onClick={experiment}>{text.experimentFreely}</Button>
        </div>
      )}
      <ol class="lab-summary">
        {summarizeRounds(view).map(({ title, outcome, question, answer, prediction, isPredicted }, i) => (
          <li key={i}>
            <p>
              <strong>{title}</strong>
              {outcome}
            </p>
            {hasControls && (
              <Confirmation
                title={text.playAgain}
                warning={text.warnings.reopen}
                isShared={!view.isAlone}
                onConfirm={() => intervene('reopen', (seen) => driver.open(i + 1, seen))}
              />
            )}
            {answer !== undefined && (
              <p class="lab-takeaway">
                <span class="muted">{question}</span>
                {answer}
                {prediction !== undefined &&
                  (isPredicted ? <small>{prediction}</small> : <span class="muted">{prediction}</span>)}
              </p>
            )}
          </li>
        ))}
      </ol>
      {!view.isProjector && (
        <div class="lab-buttons">
          <Button onClick={() => saveSummary(view)}>{text.saveSummary}</Button>
          {view.nextLink}
        </div>
      )}
      {!view.isAlone && view.member !== null && !canChooseActivity(room) && (
        <p class="hint">{text.whatFollows}</p>
      )}
    </main>
  );
}

type RoundSummary = {
  readonly title: string;
  readonly outcome: string;
  /** The rest is missing for a skipped round, so that it can still be played without knowing the answer. */
  readonly question?: string;
  readonly answer?: string;
  readonly prediction?: string | undefined;
  readonly isPredicted?: boolean;
};

function summarizeRounds({ driver, progress, getPrediction }: LabView): readonly RoundSummary[] {
  const text = labsText.value;
  return driver.lab.rounds.map((round, i) => {
    const { title, question, choices } = round.text();
    const outcome = findOutcome(driver.lab, progress, i + 1)?.summary;
    const correct = choices[round.answer];
    if (outcome === undefined || correct === undefined) return { title, outcome: text.skipped };
    const predicted = getOwn(choices, getPrediction(i + 1) ?? '');
    const isPredicted = predicted === correct;
    return {
      title,
      outcome,
      question: stripTerms(question),
      answer: `${text.answer(correct.label)} ${stripTerms(correct.reply)}`,
      prediction: isPredicted ? text.predictedCorrectly : predicted && text.predictedOther(predicted.label),
      isPredicted,
    };
  });
}

/** Downloads the summary as plain text, with this member's predictions. */
function saveSummary(view: LabView): void {
  const { title, conclusion } = view.driver.lab.text.value;
  const rounds = summarizeRounds(view).flatMap(({ title, outcome, question, answer, prediction }, i) => [
    '',
    `${i + 1}. ${title}: ${outcome}`,
    ...[question, answer, prediction].filter((line) => line !== undefined),
  ]);
  // Without the byte order mark, some phones display Korean in the wrong encoding.
  saveLines(`Quorate - ${title}.txt`, [`\uFEFF${title}`, '', stripTerms(conclusion), ...rounds]);
}

/** Shows the cluster without a goal, for a group that has finished the lab. */
function FreeExperiment({ view, onLeave }: LabViewProps & { readonly onLeave: () => void }) {
  const text = labsText.value;
  const { driver, progress, act } = view;
  return (
    <>
      <div class="lab-goal-bar lab-aside">
        <Button onClick={onLeave}>← {text.summary}</Button>
        <Confirmation
          title={text.newRun}
          warning={text.warnings.newRun}
          isShared={!view.isAlone}
          onConfirm={() => act(() => driver.startFreeRun(progress))}
        />
      </div>
      {progress.run === null ? <StartingNodes view={view} /> : <ClusterView />}
    </>
  );
}
