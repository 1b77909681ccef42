import type { ComponentChildren } from 'preact';
import { useErrorBoundary, useLayoutEffect, useState } from 'preact/hooks';
import { formatErrorMessage } from '../../../stores/commands.js';
import { useStores } from '../../../stores/index.js';
import { Button } from '../../../ui/Button.js';
import { usePeriodicRerender } from '../../../ui/hooks/usePeriodicRerender.js';
import { Menu } from '../../../ui/Menu.js';
import { tickMs } from '../driver.js';
import { findStep } from '../progress.js';
import { labsText } from '../text.js';
import { LabPicture } from './LabPicture.js';
import { LabSummary } from './LabSummary.js';
import { createLabView, type LabSource, type LabViewProps } from './lab-view.js';
import { Overdue } from './Overdue.js';
import { Play } from './Play.js';
import { Prediction } from './Prediction.js';
import { Proceed } from './Proceed.js';
import { Result } from './Result.js';
import './lab.css';

/** The page of a lab: for a member, a learner who plays alone, a teacher who has opened a group, or the projector. */
export function LabPage(source: LabSource) {
  // Moves and hints depend on the time and on breakpoints, which are not signals.
  usePeriodicRerender(tickMs);
  const view = createLabView(useStores(), source);
  const { active, progress } = view;
  const { phase, round, step, revision, isSimulated } = progress;
  const hasPicture = (phase === 'play' || phase === 'result') && !isSimulated;
  const isTextFirst = findStep(active.lab, progress)?.View !== undefined;
  const error = active.error.value;
  useLayoutEffect(() => {
    scrollTo({ top: 0 });
  }, [round, phase, isTextFirst && step?.name]);
  return (
    <main
      class={`lab ${hasPicture ? 'with-picture' : ''} ${isTextFirst ? 'text-first' : ''}`}
      data-round={round}
      data-phase={phase}
      data-step={step?.name}
    >
      <Heading view={view} group={source.group} />
      <MalformedRoundBoundary revision={revision}>
        <div class="lab-task">
          <Task view={view} />
          {phase !== 'predict' && <Overdue view={view} />}
          {error !== null && (
            <p class="error" role="alert">
              {labsText.value.retrying(formatErrorMessage(error))}
            </p>
          )}
        </div>
        {hasPicture && <LabPicture view={view} />}
        <Proceed view={view} />
      </MalformedRoundBoundary>
    </main>
  );
}

function Task({ view }: LabViewProps) {
  const text = labsText.value;
  const { progress, driver, round } = view;
  if (progress.isSimulated) return <p class="lab-goal">{text.tooFew(driver.lab.minPlayers)}</p>;
  switch (progress.phase) {
    case 'predict':
      return <Prediction view={view} />;
    case 'setUp':
      return (
        <>
          <p class="lab-goal">{round.text().goal}</p>
          <p class="muted" role="status">
            {round.setUp !== undefined && text.settingUp}
          </p>
        </>
      );
    case 'play':
      return <Play view={view} />;
    case 'result':
      return <Result view={view} />;
    case 'finished':
      return <LabSummary view={view} />;
  }
}

function Heading({ view, group }: LabViewProps & { readonly group: number | undefined }) {
  const text = labsText.value;
  const { driver, progress, round, shared } = view;
  const { rounds } = driver.lab;
  const isFinished = progress.phase === 'finished';
  const place = [
    group === undefined ? [] : text.group(group),
    group === undefined || isFinished ? driver.lab.text.value.title : [],
    isFinished ? [] : text.round(progress.round, rounds.length),
    shared.progress.isSimulated ? text.simulated : [],
  ];
  return (
    <header class="lab-heading">
      <div>
        <p class="muted">{place.flat().join(' · ')}</p>
        <h1>{isFinished ? text.finished : round.text().title}</h1>
      </div>
      {view.hasControls && !isFinished && <LabMenu view={view} />}
    </header>
  );
}

function LabMenu({ view: { driver, active, shared, progress, isPaused, act } }: LabViewProps) {
  const text = labsText.value;
  const seen = shared.progress;
  // A simulation restarts on this page alone, unless the group now has enough members for real tabs.
  const restart = () =>
    active === driver || driver.listPresent().length >= driver.lab.minPlayers
      ? driver.restart(seen)
      : active.restart();
  return (
    <Menu title={`${text.menuTitle} ▾`} label={text.menu}>
      {progress.phase === 'play' && !isPaused && (
        <Button onClick={() => act(() => driver.pause())}>{text.pause}</Button>
      )}
      {seen.pause !== null && progress.phase !== 'play' && (
        <Button onClick={() => act(() => driver.resume(seen))}>{text.resume}</Button>
      )}
      {progress.phase !== 'predict' && <Button onClick={() => act(restart)}>{text.restart}</Button>}
      <Button onClick={() => act(() => driver.open(seen.round + 1, seen))}>{text.skip}</Button>
    </Menu>
  );
}

/** Shows a notice if rendering a round throws, because another member's tab has recorded malformed facts. */
function MalformedRoundBoundary({
  revision,
  children,
}: {
  readonly revision: number;
  readonly children: ComponentChildren;
}) {
  const [failed, setFailed] = useState<number | null>(null);
  useErrorBoundary((error: unknown) => {
    console.warn('The lab’s round could not be displayed:', error);
    setFailed(revision);
  });
  return failed === revision ? (
    <p class="lab-task" role="alert">
      {labsText.value.unknown}
    </p>
  ) : (
    children
  );
}
