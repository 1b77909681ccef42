import type { ProtocolKind } from '@quorate/shared/core';
import { type PauseTrigger, pauseTriggers } from '@quorate/shared/runtime';
import { type Cluster, getProtocolKind } from '../../cluster/cluster.js';
import { Submenu } from '../../ui/Menu.js';
import { type Action, ActionButton, controlRun } from '../actions/action.js';
import { getRunProtocolText } from '../run-protocol.js';
import { useStores } from '../stores/index.js';
import { stepText } from './text.js';

/** The events, such as a vote or a commit, at which the user can pause each kind of protocol. */
const milestonesOf: { readonly [Kind in ProtocolKind]: readonly PauseTrigger[] } = {
  log: pauseTriggers,
  decision: ['vote', 'commit'],
  broadcast: [],
  custom: [],
};

/** A submenu that resumes the run until a chosen milestone, such as a vote or a commit. */
export function PauseConditionMenu() {
  const { cluster } = useStores();
  const milestones = milestonesOf[getProtocolKind(cluster)];
  if (milestones.length === 0 && cluster.rewind === null) return null;
  return (
    <Submenu title={stepText.value.pauseWhen}>
      {milestones.map((milestone) => (
        <ActionButton key={milestone} action={pauseAt(milestone)} />
      ))}
      <ActionButton action={pauseAtViolation} />
    </Submenu>
  );
}

function pauseAt(until: PauseTrigger): Action {
  return {
    label: ({ cluster }) => describePauseCondition(cluster, until),
    isPressed: ({ cluster }) => cluster.status.value.until === until,
    disabledReason: ({ commands }) => commands.controlsDisabledReason(),
    perform: controlRun((control, run, { cluster }) =>
      cluster.status.value.until === until ? control.resume(run) : control.step({ until }, run),
    ),
  };
}

const pauseAtViolation: Action = {
  label: () => stepText.value.invariantViolated,
  isAvailable: ({ cluster }) => cluster.rewind !== null,
  isPressed: ({ cluster }) => cluster.rewind?.pausesOnViolation.value === true,
  disabledReason: ({ commands }) => commands.controlsDisabledReason(),
  perform: controlRun((control, run, { cluster: { rewind } }) => {
    rewind?.setPauseOnViolation(!rewind.pausesOnViolation.value);
    return control.resume(run);
  }),
};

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
