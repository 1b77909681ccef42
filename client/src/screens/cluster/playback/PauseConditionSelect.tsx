import type { ProtocolKind } from '@quorate/shared/core';
import { type PauseTrigger, pauseTriggers } from '@quorate/shared/runtime';
import { type Cluster, getProtocolKind, getRunId, requireControl } from '../../../cluster/cluster.js';
import { useStores } from '../../../stores/index.js';
import { getRunProtocolText } from '../../run-protocol.js';
import { stepText } from './text.js';
import '../../../ui/styles/select.css';

const violationOption = 'break';
/** The events, such as a vote or a commit, at which the user can pause each kind of protocol. */
const milestonesOf: { readonly [Kind in ProtocolKind]: readonly PauseTrigger[] } = {
  log: pauseTriggers,
  decision: ['vote', 'commit'],
  broadcast: [],
  custom: [],
};

/** A drop-down that resumes the run until a chosen milestone, such as a vote or a commit. */
export function PauseConditionSelect() {
  const { cluster, commands } = useStores();
  const text = stepText.value;
  const { until } = cluster.status.value;
  const disabledReason = commands.controlsDisabledReason();
  const { rewind } = cluster;
  const pausesOnViolation = rewind?.pausesOnViolation.value === true;
  const shown = milestonesOf[getProtocolKind(cluster)];
  if (shown.length === 0 && rewind === null) return null;
  const awaited = until ?? (pausesOnViolation ? violationOption : '');
  return (
    <select
      class="button dropdown"
      value={awaited}
      disabled={disabledReason !== null}
      title={disabledReason ?? text.pauseWhen}
      aria-label={text.pauseWhen}
      onChange={({ currentTarget }) => {
        rewind?.setPauseOnViolation(currentTarget.value === violationOption);
        const chosen = pauseTriggers.find((each) => each === currentTarget.value);
        commands.act(() =>
          chosen === undefined
            ? requireControl(cluster).resume(getRunId(cluster))
            : requireControl(cluster).step({ until: chosen }, getRunId(cluster)),
        );
      }}
    >
      <option value="">{text.pauseWhen}</option>
      {shown.map((milestone) => (
        <option key={milestone} value={milestone}>
          {describePauseCondition(cluster, milestone)}
        </option>
      ))}
      {rewind !== null && <option value={violationOption}>{text.invariantViolated}</option>}
    </select>
  );
}

/** Says at which event the run will pause. Renders nothing if none has been chosen. */
export function PauseConditionNote() {
  const { cluster } = useStores();
  const text = stepText.value;
  const { until } = cluster.status.value;
  if (until === null && cluster.rewind?.pausesOnViolation.value !== true) return null;
  return (
    <p class="hint">
      {text.stops(until === null ? text.invariantViolated : describePauseCondition(cluster, until))}
    </p>
  );
}

/**
 * Describes an event at which the run can pause, in the protocol's own terms, such as `a candidate gets a
 * vote`.
 */
export function describePauseCondition(cluster: Cluster, milestone: PauseTrigger): string {
  const { pauseAtCandidacy, pauseAtVote, pauseAtLead, pauseAtCommit } = getRunProtocolText(cluster).wording;
  return { candidacy: pauseAtCandidacy, vote: pauseAtVote, lead: pauseAtLead, commit: pauseAtCommit }[
    milestone
  ];
}
