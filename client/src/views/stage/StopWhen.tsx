import type { ProtocolKind } from '@quorate/shared/core';
import { type Milestone, milestones } from '@quorate/shared/host';
import { runStrings } from '../../strings/index.js';
import { wordsOf } from '../parts/protocol-words.js';
import { type Screen, useScreen } from '../screen.js';

const atBreak = 'break';
/**
 * The milestones at which each kind of protocol can pause. Single-decree Paxos has no leader, and broadcast
 * has no votes either.
 */
const milestonesOf: { readonly [Kind in ProtocolKind]: readonly Milestone[] } = {
  log: milestones,
  decision: ['vote', 'commit'],
  broadcast: [],
};

/** A drop-down that resumes the run until a chosen milestone, such as a vote or a commit. */
export function StopWhen() {
  const screen = useScreen();
  const text = runStrings.value.step;
  const { until } = screen.app.status.value;
  const { quorate } = screen.app;
  const off = screen.labOff();
  const lab = screen.app.lab?.exercise === null ? screen.app.lab : null;
  const stopsAtBreak = lab?.stopsAtBreak.value === true;
  const shown = milestonesOf[screen.kind];
  if (shown.length === 0 && lab === null) return null;
  const awaited = until ?? (stopsAtBreak ? atBreak : '');
  return (
    <select
      class={awaited === '' ? 'button stop-when' : 'button stop-when armed'}
      value={awaited}
      disabled={off !== null}
      title={off ?? text.stopWhen}
      aria-label={text.stopWhen}
      onChange={({ currentTarget }) => {
        lab?.stopAtBreak(currentTarget.value === atBreak);
        const chosen = milestones.find((each) => each === currentTarget.value);
        screen.act(() =>
          chosen === undefined ? quorate.resume(screen.run) : quorate.step({ until: chosen }, screen.run),
        );
      }}
    >
      <option value="">{text.stopWhen}</option>
      {shown.map((milestone) => (
        <option key={milestone} value={milestone}>
          {until === milestone
            ? text.stops(milestoneText(screen, milestone))
            : milestoneText(screen, milestone)}
        </option>
      ))}
      {lab !== null && (
        <option value={atBreak}>{stopsAtBreak ? text.stops(text.ruleBreaks) : text.ruleBreaks}</option>
      )}
    </select>
  );
}

/** Describes a milestone in the protocol's own terms, such as `a candidate gets a vote`. */
export function milestoneText(screen: Screen, milestone: Milestone): string {
  const text = runStrings.value.step;
  if (milestone === 'vote') return wordsOf(screen.profile).atVote;
  return milestone === 'commit' && screen.kind === 'decision'
    ? text.oneMoreKnows
    : text.milestones[milestone];
}
