import type { Narration } from '../../cluster/state/narration/narration-state.js';
import { ballotFamilyText } from '../common/ballots.text.js';
import { findNodesInRole, type LeaderChange } from '../common/log/headline-rules.js';
import { createLogView } from '../common/log/view.js';
import type { ProtocolView } from '../protocol-view.js';
import { multiPaxosFigure } from './figure.js';
import { multiPaxosText } from './text.js';

function findLeaderChange(narration: Narration): LeaderChange<'phase-1'> | null {
  const found = findNodesInRole(narration, 'preparing');
  // A ballot has one proposer.
  return found && { ...found, nodes: found.nodes.slice(0, 1), step: 'phase-1', overridesLeader: false };
}

export const multiPaxosView: ProtocolView = createLogView({
  text: multiPaxosText,
  sharedText: ballotFamilyText,
  trace: {
    leaderRole: 'leading',
    // A new leader proposes an accepted value again in the same slot.
    isRetry: (one, other) => one.index !== other.index,
    mergeRules: {
      'note:promised': { kind: 'reports', keys: ['to', 'ballot'] },
      'note:ballot-refused': { kind: 'reports', keys: ['to', 'ballot'] },
    },
  },
  figure: multiPaxosFigure,
  hasElectionTimeout: true,
  headline: { findLeaderChange, timer: 'election' },
});
