import type { ProtocolKind } from '@quorate/shared/core';
import { type PauseTrigger, pauseTriggers } from '@quorate/shared/runtime';
import { runStrings } from '../../strings/index.js';
import { getProtocolStrings, getProtocolTerms } from '../parts/protocol-terms.js';
import { type Screen, useScreen } from '../screen.js';

const violationOption = 'break';
/** The events, such as a vote or a commit, at which the user can pause each kind of protocol. */
const milestonesOf: { readonly [Kind in ProtocolKind]: readonly PauseTrigger[] } = {
  log: pauseTriggers,
  decision: ['vote', 'commit'],
  broadcast: [],
};

/** A drop-down that resumes the run until a chosen milestone, such as a vote or a commit. */
export function PauseConditionSelect() {
  const screen = useScreen();
  const text = runStrings.value.step;
  const { until } = screen.app.status.value;
  const { quorate } = screen.app;
  const disabledReason = screen.controlsDisabledReason();
  const playground = screen.app.playground?.challenge === null ? screen.app.playground : null;
  const pausesOnViolation = playground?.pausesOnViolation.value === true;
  const shown = milestonesOf[screen.kind];
  if (shown.length === 0 && playground === null) return null;
  const awaited = until ?? (pausesOnViolation ? violationOption : '');
  return (
    <select
      class={awaited === '' ? 'button pause-condition' : 'button pause-condition armed'}
      value={awaited}
      disabled={disabledReason !== null}
      title={disabledReason ?? text.pauseWhen}
      aria-label={text.pauseWhen}
      onChange={({ currentTarget }) => {
        playground?.setPauseOnViolation(currentTarget.value === violationOption);
        const chosen = pauseTriggers.find((each) => each === currentTarget.value);
        screen.act(() =>
          chosen === undefined ? quorate.resume(screen.run) : quorate.step({ until: chosen }, screen.run),
        );
      }}
    >
      <option value="">{text.pauseWhen}</option>
      {shown.map((milestone) => (
        <option key={milestone} value={milestone}>
          {until === milestone
            ? text.stops(describePauseCondition(screen, milestone))
            : describePauseCondition(screen, milestone)}
        </option>
      ))}
      {playground !== null && (
        <option value={violationOption}>
          {pausesOnViolation ? text.stops(text.invariantViolated) : text.invariantViolated}
        </option>
      )}
    </select>
  );
}

/**
 * Describes an event at which the run can pause, in the protocol's own terms, such as `a candidate gets a
 * vote`.
 */
export function describePauseCondition(screen: Screen, milestone: PauseTrigger): string {
  const text = getProtocolStrings(screen.profile).step;
  if (milestone === 'vote') return getProtocolTerms(screen.profile).voteBreakpoint;
  return milestone === 'commit' && screen.kind === 'decision'
    ? text.valueLearned
    : text.milestones[milestone];
}
