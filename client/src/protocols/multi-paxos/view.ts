import { plainDiagram } from '../../model/layout/diagram-style.js';
import type { Narration } from '../../model/narration/narration-state.js';
import { ballotFamilyText } from '../common/ballots.text.js';
import { createPhaseGetters } from '../common/consensus.js';
import { findNodesInRole, type LeaderChange } from '../common/log/headline.js';
import { createLogView } from '../common/log/view.js';
import type { ProtocolView } from '../protocol-view.js';
import { multiPaxosText } from './text.js';

function findLeaderChange(narration: Narration): LeaderChange<'phase-1'> | null {
  const found = findNodesInRole(narration, 'preparing');
  // A ballot has one proposer.
  return found && { ...found, nodes: found.nodes.slice(0, 1), step: 'phase-1', overridesLeader: 'never' };
}

export const multiPaxosView: ProtocolView = {
  ...createLogView({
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
    diagram: {
      ...plainDiagram,
      shapes: {
        Prepare: 'vote',
        Promise: 'vote',
        Refused: 'vote',
        Accept: 'proposal',
        Accepted: 'circle',
        Fetch: 'triangle',
        Learn: 'flag',
        Snapshot: 'snapshot',
        ClientRequests: 'request',
        ClientResponses: 'request',
      },
      epochlessKinds: ['Fetch', 'Learn'],
      electionKinds: ['Prepare', 'Promise'],
      legend: [
        { label: 'Prepare', kind: 'Prepare' },
        { label: 'Promise', kind: 'Promise', answer: 'yes' },
        { label: 'Refused', kind: 'Refused', answer: 'no' },
        { label: 'Accept', kind: 'Accept', entries: 1 },
        { label: 'Accepted', kind: 'Accepted', answer: 'yes' },
        { label: 'Heartbeat', kind: 'Heartbeat' },
        { label: 'Fetch', kind: 'Fetch' },
        { label: 'Learn', kind: 'Learn', entries: 1 },
      ],
    },
    hasElectionTimeout: true,
    headline: { findLeaderChange },
  }),
  phase: createPhaseGetters([['leading'], ['preparing']], ({ role, leader }) => {
    if (role === 'preparing') return 'phase-1';
    return leader === null ? null : 'phase-2';
  }),
  costs: {
    3: { atLeader: [4, 360, 6, 2], viaFollower: [6, 694, 6, 4] },
    4: { atLeader: [6, 540, 8, 2], viaFollower: [8, 874, 8, 4] },
    5: { atLeader: [8, 720, 10, 2], viaFollower: [10, 1054, 10, 4] },
    6: { atLeader: [10, 900, 12, 2], viaFollower: [12, 1235, 12, 4] },
    7: { atLeader: [12, 1091, 14, 2], viaFollower: [14, 1428, 14, 4] },
    8: { atLeader: [14, 1274, 16, 2], viaFollower: [16, 1610, 16, 4] },
    9: { atLeader: [16, 1456, 18, 2], viaFollower: [18, 1793, 18, 4] },
  },
};
