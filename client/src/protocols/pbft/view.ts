import type { Narration } from '../../cluster/state/narration/narration-state.js';
import { findNodesInRole, type LeaderChange } from '../common/log/headline-rules.js';
import { createLogView } from '../common/log/view.js';
import type { ProtocolView } from '../protocol-view.js';
import { pbftFigure } from './figure.js';
import { describeLoneViewChange } from './lone-view-change.js';
import { logPhaseChange } from './phase-changes.js';
import { computePbftPrepareProgress } from './prepare-progress.js';
import { pbftText } from './text.js';
import { isViewChanging } from './view-change.js';

function findLeaderChange(narration: Narration): LeaderChange<'view-change'> | null {
  const found = findNodesInRole(narration, 'view-change');
  const running = [...narration.members.values()].flatMap(({ isUp, observation }) =>
    isUp ? (observation ?? []) : [],
  );
  const nodes = [...narration.members].flatMap(([node, { isUp, role }]) =>
    isUp && role === 'view-change' ? node : [],
  );
  // A Byzantine or partitioned primary still reports itself as the primary while it is being replaced.
  return (
    found && { epoch: found.epoch, nodes, step: 'view-change', overridesLeader: isViewChanging(running) }
  );
}

export const pbftView: ProtocolView = createLogView({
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
  headline: {
    findLeaderChange,
    findCommandsInVoting: computePbftPrepareProgress,
    timer: 'view',
    explainLeadership: (run, _, step) => (step === undefined ? describeLoneViewChange(run) : null),
  },
});
