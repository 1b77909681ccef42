import { getOwn } from '@quorate/shared/core';
import { useEffect, useState } from 'preact/hooks';
import { Button } from '../../../ui/Button.js';
import { waitText } from '../../stage/text.js';
import type { LabDriver } from '../driver.js';
import { findOutcome, findStep, getReadiness, type Intent, isAwaitingPlayers } from '../progress.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import './lab.css';

/** Time before a member can skip the wait, so that a double tap does not skip it. */
const skipAfterMs = 2_000;

/** Shows the buttons that leave a result, or a step that waits for the players. */
export function Proceed({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, active, progress, round, self } = view;
  if (!view.hasControls || !isAwaitingPlayers(driver.lab, progress)) return null;
  if (progress.phase === 'result') {
    if (findOutcome(driver.lab, progress)?.isSolved !== true)
      return <ReadyButtons view={view} target={active} label={text.tryAgain} />;
    const label = progress.round < driver.lab.rounds.length ? text.next : text.finish;
    return <ReadyButtons view={view} target={driver} label={label} canReplay={round.setUp !== undefined} />;
  }
  const step = active.playableStep;
  const isAnswered =
    self === null || step?.answer === undefined || active.context.answers[self] === step.answer;
  if (step === undefined || !isAnswered) return null;
  const stepText = getOwn(round.text().steps, progress.step?.name ?? '')?.(view.textFacts);
  return <ReadyButtons view={view} target={active} label={stepText?.continueLabel ?? text.continue} />;
}

type ReadyProps = LabViewProps & {
  /** The driver that the buttons advance: the group's, or that of this page's simulation. */
  readonly target: LabDriver;
  readonly label: string;
  readonly canReplay?: boolean;
};

function ReadyButtons({ view, target, label, canReplay = false }: ReadyProps) {
  const text = labsText.value;
  const { progress, answers } = target.store.read();
  const { ready, replaying, awaited } = getReadiness(progress, answers);
  // A teacher, and a learner who plays every member, wait for nobody.
  const member = target.cluster.hasSharedClock ? null : view.member;
  const choose = (intent: Intent) =>
    view.act(() => {
      if (member !== null) return target.markReady(member, intent, progress);
      return intent === 'replay' ? target.restart(progress) : target.proceed(progress);
    });
  const isAnonymous = findStep(target.lab, progress)?.isAnonymous === true || awaited.length === 0;
  const isReplayed = replaying.length > 0;
  const isWaiting = member !== null && ready.includes(member);
  const replayLabel = view.isSolo ? text.playAgain : text.playWithNewRoles;
  return (
    <div class="lab-proceed">
      {isReplayed && <p role="status">{text.replayRequested(view.formatNames(replaying))}</p>}
      {isWaiting ? (
        <Waiting
          status={
            isAnonymous || view.isProjector
              ? text.waitingForAll
              : waitText.value.waitingFor(view.formatNames(awaited))
          }
          onSkip={() => view.act(() => target.proceed(progress))}
        />
      ) : (
        <div class="lab-buttons">
          {canReplay && !isReplayed && <Button onClick={() => choose('replay')}>{replayLabel}</Button>}
          <Button kind="main" onClick={() => choose('continue')}>
            {isReplayed ? replayLabel : label}
          </Button>
        </div>
      )}
    </div>
  );
}

function Waiting({ status, onSkip }: { readonly status: string; readonly onSkip: () => void }) {
  const [canSkip, setCanSkip] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setCanSkip(true), skipAfterMs);
    return () => clearTimeout(timer);
  }, []);
  return (
    <div class="lab-aside lab-waiting">
      <p role="status">{status}</p>
      {canSkip && (
        <Button kind="quiet" onClick={onSkip}>
          {labsText.value.continueAnyway}
        </Button>
      )}
    </div>
  );
}
