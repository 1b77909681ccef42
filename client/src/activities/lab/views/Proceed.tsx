import { getOwn } from '@quorate/protocols/core';
import type { ComponentChildren } from 'preact';
import { Button } from '../../../ui/Button.js';
import { useSustainedCondition } from '../../../ui/hooks/timers.js';
import { waitText } from '../../lesson/text.js';
import { findGoal, findOutcome, isAwaitingPlayers } from '../progress.js';
import { labsText } from '../text.js';
import type { LabView, LabViewProps } from './lab-view.js';
import './lab.css';

/** Time before a member can skip the wait, so that a double tap does not skip it. */
const skipAfterMs = 2_000;

/** Shows the button that leaves a result, or a goal that waits for the players, after any other buttons. */
export function Proceed({ view, children }: LabViewProps & { readonly children?: ComponentChildren }) {
  const { driver, progress, self, act } = view;
  if (!view.hasControls || !isAwaitingPlayers(driver.lab, progress)) return null;
  const answer = driver.goal?.answer;
  const isAnswered = self === null || answer === undefined || driver.context.answers[self] === answer;
  // A teacher, and a learner who plays every member, wait for nobody.
  const member = view.isAlone ? null : view.member;
  const proceed = () => act(() => driver.proceed(progress));
  return (
    <div class="lab-proceed">
      {member !== null && <p role="status">{describeReadiness(view, member)}</p>}
      <div class="lab-slots">
        {children}
        {member !== null && driver.readiness.ready.includes(member) ? (
          <SkipWaitButton onSkip={proceed} />
        ) : (
          <Button
            kind="main"
            disabledReason={isAnswered ? null : labsText.value.answerFirst}
            onClick={member === null ? proceed : () => act(() => driver.markReady(member, progress))}
          >
            {getLabel(view)}
          </Button>
        )}
      </div>
    </div>
  );
}

function getLabel({ driver, progress, round, markUp }: LabView): string {
  const text = labsText.value;
  if (progress.phase !== 'result')
    return getOwn(round.text().goals, progress.goal ?? '')?.(markUp()).continueLabel ?? text.continue;
  if (findOutcome(driver.lab, progress)?.isSolved !== true) return text.newRun;
  return progress.round < driver.lab.rounds.length ? text.next : text.finish;
}

/** Says whom a member is waiting for, or who has to come back. */
function describeReadiness({ driver, progress, formatNames }: LabView, member: string): string {
  const text = labsText.value;
  const { ready, awaited } = driver.readiness;
  if (ready.includes(member))
    return findGoal(driver.lab, progress)?.isAnonymous === true || awaited.length === 0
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
