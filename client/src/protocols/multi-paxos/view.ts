import { plainDiagram } from '../../model/layout/diagram-style.js';
import type { Narration } from '../../model/narration/narration-state.js';
import { ballotFamilyText } from '../common/ballots.text.js';
import { findNodesInRole, type LeaderChange } from '../common/log/headline.js';
import { createLogView } from '../common/log/view.js';
import type { ProtocolView } from '../protocol-view.js';
import { multiPaxosFigure } from './figure.js';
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
    figure: multiPaxosFigure,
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
};
