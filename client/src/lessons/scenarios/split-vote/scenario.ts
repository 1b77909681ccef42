import { needsLeader, needsThreeNodes, type Scenario } from '../scenario.js';
import { splitVote } from './script.js';
import { text } from './text.js';

export const splitVoteScenario: Scenario = {
  name: 'split-vote',
  button: (stores) =>
    stores.cluster.status.value.protocol === 'raft'
      ? { label: text.value.label, disabledReason: needsLeader(stores) ?? needsThreeNodes(stores) }
      : null,
  setUp: splitVote,
  // The script itself pauses for the poll.
  polls: [],
};
