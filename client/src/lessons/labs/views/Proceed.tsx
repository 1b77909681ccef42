import { getOwn } from '@quorate/shared/core';
import { Button } from '../../../ui/Button.js';
import type { LabDriver } from '../driver.js';
import { findOutcome, findStep, getReadiness, type Intent, isAwaitingPlayers } from '../progress.js';
import { labsText } from '../text.js';
import type { LabViewProps } from './lab-view.js';
import './lab.css';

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
  // The status takes the place of the main button, so that a double tap does not skip the wait.
  return (
    <div class="lab-proceed">
      {isReplayed && <p role="status">{text.replayRequested(view.formatNames(replaying))}</p>}
      {isWaiting ? (
        <>
          <Button kind="quiet" onClick={() => view.act(() => target.proceed(progress))}>
            {text.continueAnyway}
          </Button>
          <p class="lab-waiting" role="status">
            {isAnonymous ? text.waitingForAll : text.waitingFor(view.formatNames(awaited))}
          </p>
        </>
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
