import { plainDiagram } from '../../model/layout/diagram-style.js';
import type { Narration } from '../../model/narration/narration-state.js';
import { findDivergentNodes } from '../../model/view-state/digests.js';
import { describeVoter } from '../common/consensus.js';
import { findNodesInRole, type LeaderChange } from '../common/log/headline.js';
import { createLogView } from '../common/log/view.js';
import type { ProtocolView } from '../protocol-view.js';
import { findBlockingSequenceNumber } from './blocking-sequence.js';
import { pbftFigure } from './figure.js';
import { describeLoneViewChange } from './lone-view-change.js';
import { logPhaseChange } from './phase-changes.js';
import { isViewChanging } from './phases.js';
import { computePbftPrepareProgress } from './prepare-progress.js';
import { pbftText, sequencesText } from './text.js';

function findLeaderChange(narration: Narration): LeaderChange<'view-change'> | null {
  const found = findNodesInRole(narration, 'view-change');
  const running = [...narration.members.values()].flatMap(({ isUp, observation }) =>
    isUp ? (observation ?? []) : [],
  );
  // A Byzantine or partitioned primary still reports itself as the primary while it is being replaced.
  return (
    found && { ...found, step: 'view-change', overridesLeader: isViewChanging(running) ? 'always' : 'never' }
  );
}

export const pbftView: ProtocolView = {
  ...createLogView({
    text: pbftText,
    trace: {
      leaderRole: 'primary',
      loggedRoles: ['primary', 'backup'],
      mergeRules: {
        'role:backup': { kind: 'followers', keys: ['leader'] },
        'note:view-change': { kind: 'reports', keys: ['view', 'reason'] },
        'note:view-entered': { kind: 'reports', keys: ['view'] },
        'note:checkpoint-stable': { kind: 'reports', keys: ['sequence'] },
        'slot:pre-prepared': { kind: 'reports', keys: ['sequence', 'digest'] },
        'slot:prepared': { kind: 'reports', keys: ['sequence', 'digest'] },
        'slot:learned': { kind: 'reports', keys: ['sequence', 'digest'] },
        'slot:executed': { kind: 'reports', keys: ['sequence', 'digest'] },
      },
      logStateChange: logPhaseChange,
    },
    figure: pbftFigure,
    diagram: {
      ...plainDiagram,
      firstEpoch: 0,
      arcTimer: 'view',
      phases: {
        PrePrepare: 'sequence',
        Prepare: 'sequence',
        Commit: 'sequence',
        ViewChange: 'epoch',
        NewView: 'epoch',
      },
      shapes: {
        Request: 'request',
        Read: 'request',
        Reply: 'request',
        ReadReply: 'request',
        PrePrepare: 'proposal',
        Batch: 'proposal',
        Prepare: 'square',
        Commit: 'circle',
        Checkpoint: 'flag',
        ViewChange: 'vote',
        NewView: 'triangle',
        State: 'snapshot',
      },
      epochlessKinds: ['Request', 'Read', 'Checkpoint', 'CommitReport', 'Batch', 'Fetch', 'State'],
      electionKinds: ['ViewChange', 'NewView'],
      legend: [
        { label: 'PrePrepare', kind: 'PrePrepare', entries: 1 },
        { label: 'Prepare', kind: 'Prepare' },
        { label: 'Commit', kind: 'Commit' },
        { label: 'ViewChange', kind: 'ViewChange' },
        { label: 'NewView', kind: 'NewView' },
        { label: 'Checkpoint', kind: 'Checkpoint' },
        { label: 'Request', kind: 'Request' },
        { label: 'Reply', kind: 'Reply', answer: 'yes' },
        { label: 'Status', kind: 'Status' },
      ],
    },
    headline: { findLeaderChange, findCommandsInVoting: computePbftPrepareProgress },
    explainHeadline: ({ quorum: { needed } }, headline) =>
      headline.kind === 'voting'
        ? sequencesText.value.agreeWhy(Math.min(headline.votes, needed), needed)
        : null,
  }),
  describeNode: (member, state, nodes) => {
    const missing = findBlockingSequenceNumber(state, nodes, member.id);
    const text = sequencesText.value;
    const describeCause = (sequence: number): string =>
      findDivergentNodes(state.batches, nodes, sequence).has(member.id)
        ? text.conflictShort
        : text.lacksShort(sequence);
    return {
      ...describeVoter(pbftText.value, member),
      isRoleImplied: member.node?.observation?.role === 'backup',
      remark: missing === null ? undefined : describeCause(missing),
    };
  },
  describeStalledNodes: describeLoneViewChange,
};
