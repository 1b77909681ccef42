import { clientRules } from '../common/client/rules.js';
import type { ReasonOf, RuleTable } from '../core/index.js';

/** The election's count. `needed` is null in a joint configuration, which needs two majorities. */
const tally = { term: 'number', votes: 'number', needed: 'number?' } as const;
const copies = { index: 'number', copies: 'number', needed: 'number?' } as const;
const lastEntries = {
  lastLogTerm: 'number',
  lastLogIndex: 'number',
  ownLastTerm: 'number',
  ownLastIndex: 'number',
} as const;

/** The rules of Raft (Figure 2 of the paper), followed by those of its extensions. */
export const raftRules = {
  'persist-state': {
    group: 'always',
    source: ['raft', '5'],
    reasons: {},
    events: ['started', 'restarted', 'disk-lost'],
  },
  'save-vote': {
    group: 'always',
    source: ['raft', '5.2'],
    reasons: { 'vote-unsaved': { outcome: 'acted', values: { term: 'number', votedFor: 'node' } } },
  },
  'adopt-higher-term': {
    group: 'always',
    source: ['raft', '5.1'],
    reasons: {
      'higher-term': { outcome: 'accepted', values: { term: 'number', ownTerm: 'number', was: 'role' } },
    },
    events: ['note:stepped-down', 'note:term-raised'],
  },
  'reject-stale-term': {
    group: 'always',
    source: ['raft', '5.1'],
    reasons: {
      'stale-request': { outcome: 'rejected', values: { term: 'number', ownTerm: 'number' }, isListed: true },
      'stale-response': { outcome: 'ignored', values: { term: 'number', ownTerm: 'number' } },
    },
  },
  'apply-in-order': { group: 'always', source: ['raft', '5.3'], reasons: {} },

  'start-election': {
    group: 'candidate',
    source: ['raft', '5.2'],
    sends: ['RequestVote'],
    reasons: { 'election-timeout': { outcome: 'acted', values: { term: 'number', wasCandidate: 'flag' } } },
    events: ['role:candidate', 'note:election-not-won', 'note:no-term-left'],
  },
  'win-majority': {
    group: 'candidate',
    source: ['raft', '5.2'],
    reasons: {
      'too-few-votes': { outcome: 'held', values: { ...tally, isGranted: 'flag' } },
      elected: { outcome: 'accepted', values: tally },
      'late-vote': { outcome: 'ignored', values: { role: 'role' } },
    },
    events: ['role:leader'],
  },

  'one-vote-per-term': {
    group: 'requestVote',
    source: ['raft', '5.2'],
    reasons: { 'already-voted': { outcome: 'rejected', values: { term: 'number', votedFor: 'node' } } },
    events: ['note:vote-refused'],
  },
  'election-restriction': {
    group: 'requestVote',
    source: ['raft', '5.4.1'],
    reasons: {
      'log-older': { outcome: 'rejected', values: { ...lastEntries, isPreVote: 'flag' } },
      'log-shorter': { outcome: 'rejected', values: { ...lastEntries, isPreVote: 'flag' } },
      'log-unchecked': { outcome: 'accepted', values: { ...lastEntries, isPreVote: 'flag' } },
    },
    events: ['note:vote-refused', 'note:vote-granted', 'note:pre-vote-refused', 'note:pre-vote-granted'],
  },
  'grant-vote': {
    group: 'requestVote',
    source: ['raft', '5.2'],
    sends: ['RequestVoteResponse'],
    reasons: { 'vote-granted': { outcome: 'accepted', values: { term: 'number', ...lastEntries } } },
    events: ['note:vote-granted'],
  },

  'follow-leader': {
    group: 'appendEntries',
    source: ['raft', '5.2'],
    reasons: {
      'leader-followed': { outcome: 'accepted', values: { term: 'number' } },
      heartbeat: { outcome: 'accepted', values: {}, isRoutine: true },
      'second-leader': { outcome: 'ignored', values: { term: 'number' } },
    },
    events: ['role:follower', 'note:second-leader'],
  },
  'log-consistency-check': {
    group: 'appendEntries',
    source: ['raft', '5.3'],
    reasons: {
      'entry-missing': {
        outcome: 'rejected',
        values: { prevLogIndex: 'number', ownLastIndex: 'number' },
        isListed: true,
      },
      'term-mismatch': {
        outcome: 'rejected',
        values: { prevLogIndex: 'number', prevLogTerm: 'number', ownTerm: 'number' },
        isListed: true,
      },
      'mismatch-unchecked': {
        outcome: 'accepted',
        values: { prevLogIndex: 'number', prevLogTerm: 'number', ownTerm: 'number' },
      },
    },
  },
  'replace-conflicts': {
    group: 'appendEntries',
    source: ['raft', '5.3'],
    reasons: {
      'entries-replaced': {
        outcome: 'accepted',
        values: { index: 'number', term: 'number', ownTerm: 'number' },
      },
      'committed-entry-kept': {
        outcome: 'ignored',
        values: { index: 'number', term: 'number', ownTerm: 'number' },
        isListed: true,
      },
    },
    events: ['note:log-truncated'],
  },
  'append-entries': {
    group: 'appendEntries',
    source: ['raft', '5.3'],
    sends: ['AppendEntriesResponse'],
    reasons: {
      'entries-stored': {
        outcome: 'accepted',
        values: {
          prevLogIndex: 'number',
          prevLogTerm: 'number',
          ownTerm: 'number?',
          first: 'number',
          last: 'number',
        },
      },
      'entries-known': { outcome: 'accepted', values: { last: 'number' } },
    },
  },
  'follow-commit': {
    group: 'appendEntries',
    source: ['raft', '5.3'],
    reasons: {
      'commit-learned': { outcome: 'accepted', values: { leaderCommit: 'number', index: 'number' } },
    },
  },

  'leader-appends': { group: 'leader', source: ['raft', '5.3'], sends: ['AppendEntries'], reasons: {} },
  'retry-earlier': {
    group: 'leader',
    source: ['raft', '5.3'],
    reasons: {
      'retry-earlier': { outcome: 'accepted', values: { prevLogIndex: 'number', nextIndex: 'number' } },
      'late-rejection': { outcome: 'ignored', values: { prevLogIndex: 'number' } },
    },
    events: ['note:append-rejected'],
  },
  'commit-on-majority': {
    group: 'leader',
    source: ['raft', '5.3'],
    reasons: {
      'too-few-copies': { outcome: 'held', values: copies },
      committed: { outcome: 'accepted', values: copies },
      'nothing-new': { outcome: 'accepted', values: {} },
      'not-leader': { outcome: 'ignored', values: { role: 'role' } },
    },
    events: ['note:committed'],
  },
  'commit-current-term-only': {
    group: 'leader',
    source: ['raft', '5.4.2'],
    reasons: {
      'older-term-entry': {
        outcome: 'held',
        values: { index: 'number', entryTerm: 'number', term: 'number' },
      },
      'older-term-committed': {
        outcome: 'accepted',
        values: { index: 'number', entryTerm: 'number', term: 'number' },
      },
    },
    events: ['note:committed'],
  },

  snapshots: {
    group: 'extensions',
    source: ['raft', '7'],
    sends: ['InstallSnapshot', 'InstallSnapshotResponse'],
    reasons: {
      'snapshot-accepted': { outcome: 'accepted', values: { index: 'number', commitIndex: 'number' } },
      'snapshot-stale': { outcome: 'ignored', values: { index: 'number', commitIndex: 'number' } },
      'installing-snapshot': { outcome: 'rejected', values: {} },
    },
    events: [
      'snapshot:taken',
      'snapshot:sent',
      'snapshot:installed',
      'snapshot:rejected',
      'note:snapshot-sent',
      'note:snapshot-stale',
    ],
  },
  'joint-consensus': {
    group: 'extensions',
    source: ['raft', '6'],
    reasons: {
      'not-a-member': { outcome: 'ignored', values: {} },
      'change-requested': { outcome: 'accepted', values: {} },
      removed: { outcome: 'acted', values: {} },
    },
    events: [
      'note:learners-added',
      'note:learner-caught-up',
      'note:learner-too-slow',
      'note:joint-entered',
      'note:configuration-entered',
      'note:configuration-rolled-back',
      'note:stepped-down',
    ],
  },
  'transfer-leadership': {
    group: 'extensions',
    source: ['raft-dissertation', '3.10'],
    sends: ['TimeoutNow'],
    reasons: {
      'transfer-requested': { outcome: 'accepted', values: { to: 'node' } },
      'timeout-now': { outcome: 'accepted', values: {} },
      'cannot-campaign': { outcome: 'ignored', values: {} },
    },
    events: ['note:transfer-began', 'note:transfer-aborted', 'note:timeout-now', 'role:candidate'],
  },
  'pre-vote': {
    group: 'extensions',
    source: ['raft-dissertation', '9.6'],
    sends: ['RequestPreVote', 'RequestPreVoteResponse'],
    reasons: {
      'pre-vote-started': { outcome: 'acted', values: { term: 'number' } },
      'older-term': { outcome: 'rejected', values: { term: 'number', ownTerm: 'number' } },
      'pre-vote-granted': { outcome: 'accepted', values: lastEntries },
      'too-few-pre-votes': { outcome: 'held', values: { ...tally, isGranted: 'flag' } },
      'pre-vote-won': { outcome: 'accepted', values: tally },
      'late-pre-vote': { outcome: 'ignored', values: {} },
    },
    events: [
      'role:pre-candidate',
      'role:candidate',
      'note:pre-vote-granted',
      'note:pre-vote-refused',
      'note:pre-vote-not-won',
    ],
  },
  'check-quorum': {
    group: 'extensions',
    source: ['raft-dissertation', '4.2.3, 6.2'],
    reasons: {
      'leader-active': { outcome: 'rejected', values: { isLeader: 'flag', isPreVote: 'flag' } },
      'no-quorum': { outcome: 'acted', values: {} },
    },
    events: ['note:vote-refused', 'note:pre-vote-refused', 'note:stepped-down'],
  },

  ...clientRules,
  'confirm-reads': {
    ...clientRules['confirm-reads'],
    reasons: {
      ...clientRules['confirm-reads'].reasons,
      'read-unconfirmed': { outcome: 'accepted', values: { client: 'node', index: 'number' } },
    },
    events: [...clientRules['confirm-reads'].events, 'note:read-unconfirmed'],
  },
  'forget-after-sleep': {
    group: 'safeguards',
    source: null,
    reasons: { 'clock-jumped': { outcome: 'acted', values: {} } },
    events: ['note:stepped-down'],
  },
  'campaign-above-learner': {
    group: 'safeguards',
    source: null,
    reasons: { 'learner-ahead': { outcome: 'acted', values: { term: 'number' } } },
    events: ['note:learner-ahead', 'role:candidate'],
  },
} as const satisfies RuleTable;

export type RaftReason = ReasonOf<typeof raftRules>;
