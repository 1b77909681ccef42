import type { ProtocolView } from '../protocol-view.js';

export const raftView: ProtocolView = {
  trace: {
    leaderRole: 'leader',
    loggedRoles: ['follower', 'pre-candidate', 'candidate', 'leader'],
    mergeRules: {
      'role:follower': { kind: 'followers', keys: ['leader'] },
      'role:pre-candidate': { kind: 'retries', keys: ['epoch'] },
      'note:pre-vote-not-won': { kind: 'retries', keys: ['term'] },
      'note:vote-granted': { kind: 'responses', keys: ['to', 'term', 'reason'] },
      'note:vote-refused': { kind: 'responses', keys: ['to', 'term', 'reason'] },
      'note:pre-vote-granted': { kind: 'responses', keys: ['to', 'term', 'reason'] },
      'note:pre-vote-refused': { kind: 'responses', keys: ['to', 'term', 'reason'] },
    },
  },
};
