import { needsReplaceableLeader } from '../preconditions.js';
import type { Scenario } from '../scenario.js';
import { splitVote } from './script.js';
import { text } from './text.js';

export const splitVoteScenario: Scenario = {
  name: 'split-vote',
  label: () => text.value.label,
  isAvailable: ({ cluster }) => cluster.status.value.protocol === 'raft',
  disabledReason: needsReplaceableLeader,
  setUp: splitVote,
  // The script itself pauses for the poll.
  polls: [],
};
