import { getOwn } from '@quorate/shared/core';
import { Button } from '../../../ui/Button.js';
import { useIsLarge } from '../../../ui/hooks/useIsNarrow.js';
import { useSustainedCondition } from '../../../ui/hooks/useSustained.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { replaySlowly } from '../../../workbench/actions/run-actions.js';
import { waitText } from '../../stage/text.js';
import { findOutcome, findStep, type Intent, isAwaitingPlayers } from '../progress.js';
import { labsText } from '../text.js';
import { Confirmation } from './Confirmation.js';
import type { LabView, LabViewProps } from './lab-view.js';
import './lab.css';

/** Time before a member can skip the wait, so that a double tap does not skip it. */
const skipAfterMs = 2_000;

/** Shows the buttons that leave a result, or a step that waits for the players. */
export function Proceed({ view }: LabViewProps) {
  const text = labsText.value;
  const { driver, progress, round, self } = view;
  if (!view.hasControls || !isAwaitingPlayers(driver.lab, progress)) return null;
  if (progress.phase === 'result') {
    if (findOutcome(driver.lab, progress)?.isSolved !== true)
      return <ReadyButtons view={view} label={text.tryAgain} />;
    const label = progress.round < driver.lab.rounds.length ? text.next : text.finish;
    return <ReadyButtons view={view} label={label} canReplay={round.setUp !== undefined} />;
  }
  const step = driver.playableStep;
  const isAnswered =
    self === null || step?.answer === undefined || driver.context.answers[self] === step.answer;
  if (step === undefined) return null;
  const stepText = getOwn(round.text().steps, progress.step?.name ?? '')?.(view.textFacts);
  return (
    <ReadyButtons
      view={view}
      label={stepText?.continueLabel ?? text.continue}
      disabledReason={isAnswered ? null : text.answerFirst}
    />
  );
}

type ReadyProps = LabViewProps & {
  readonly label: string;
  readonly canReplay?: boolean;
  readonly disabledReason?: string | null;
};

function ReadyButtons({ view, label, canReplay = false, disabledReason }: ReadyProps) {
  const text = labsText.value;
  const { driver } = view;
  const { progress } = driver;
  const { ready, replaying } = driver.readiness;
  // A teacher, and a learner who plays every member, wait for nobody.
  const member = driver.cluster.hasSharedClock ? null : view.member;
  const choose = (intent: Intent): void => {
    if (member !== null) view.act(() => driver.markReady(member, intent, progress));
    else if (intent === 'replay') view.intervene('restart', (seen) => driver.restart(seen));
    else view.act(() => driver.proceed(progress));
  };
  const isWaiting = member !== null && ready.includes(member);
  const isResult = progress.phase === 'result';
  // On a laptop, the cluster screen has its own replay button.
  const hasReplay = !useIsLarge() && isResult && view.round.Result === undefined;
  const status = member === null ? '' : describeReadiness(view, member);
  const renderPlayAgain = () => {
    if (replaying.length === 0)
      return (
        <Confirmation
          title={text.playAgain}
          warning={text.warnings.restart}
          isShared={!view.isAlone}
          onConfirm={() => choose('replay')}
        />
      );
    return replaying.includes(member ?? '') ? (
      <Button onClick={() => choose('continue')}>{text.withdraw}</Button>
    ) : (
      <Button kind="main" onClick={() => choose('replay')}>
        {text.playAgain}
      </Button>
    );
  };
  const renderContinue = () => {
    if (replaying.length > 0 && !replaying.includes(member ?? ''))
      return (
        <Confirmation
          title={label}
          warning={text.warnings.decline}
          isShared
          onConfirm={() => view.intervene('skip', (seen) => driver.open(seen.round + 1, seen))}
        />
      );
    return isWaiting ? (
      <SkipWaitButton onSkip={() => view.act(() => driver.proceed(progress))} />
    ) : (
      <Button kind="main" disabledReason={disabledReason} onClick={() => choose('continue')}>
        {label}
      </Button>
    );
  };
  return (
    <div class="lab-proceed">
      {member !== null && <p role="status">{status}</p>}
      <div class="lab-slots">
        {hasReplay && <ActionButton action={replaySlowly} />}
        {isResult && <div>{canReplay && renderPlayAgain()}</div>}
        {renderContinue()}
      </div>
    </div>
  );
}

/** Says who has asked to play again, whom a member is waiting for, or who has to come back. */
function describeReadiness({ driver, formatNames }: LabView, member: string): string {
  const text = labsText.value;
  const { progress } = driver;
  const { ready, replaying, awaited } = driver.readiness;
  if (replaying.length > 0 && !replaying.includes(member))
    return text.replayRequested(formatNames(replaying));
  if (ready.includes(member))
    return findStep(driver.lab, progress)?.isAnonymous === true || awaited.length === 0
      ? text.waitingForAll
      : waitText.value.waitingFor(formatNames(awaited));
  const closed = awaited.filter((node) =>
    driver.cluster.nodes.value.some(({ id, presence }) => id === node && presence === 'crashed'),
  );
  return closed.length === 0 ? '' : text.mayReturn(formatNames(closed));
}

function SkipWaitButton({ onSkip }: { readonly onSkip: () => void }) {
  const text = labsText.value;
  const canSkip = useSustainedCondition(true, skipAfterMs);
  return (
    <Button disabledReason={canSkip ? null : text.done} onClick={onSkip}>
      {text.continueAnyway}
    </Button>
  );
}
