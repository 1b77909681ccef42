import { defineText } from '../../../ui/text/language.js';

/** Text for the switch between textbook Raft and Raft with PreVote and CheckQuorum. */
export const raftExtensionsText = defineText('raftExtensions', {
  label: 'PreVote and CheckQuorum',
  explanation:
    'A node raises its term only if it could win (PreVote), and a leader without a quorum steps down (CheckQuorum).',
});
