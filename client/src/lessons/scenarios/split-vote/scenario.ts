import { needsLeader, needsThreeNodes, type Scenario } from '../scenario.js';
import { splitVote } from './script.js';
import { text } from './text.js';

export const splitVoteScenario: Scenario = {
  name: 'split-vote',
  label: () => text.value.label,
  isAvailable: ({ cluster }) => cluster.status.value.protocol === 'raft',
  disabledReason: (stores) => needsLeader(stores) ?? needsThreeNodes(stores),
  setUp: splitVote,
  // The script itself pauses for the poll.
  polls: [],
};
