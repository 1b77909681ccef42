import { clientRules } from '../common/client/rules.js';
import type { ReasonOf, RuleTable } from '../core/index.js';

/** A number of servers, including the one that counts them, and the size of a quorum. */
const tally = { count: 'number', needed: 'number' } as const;
/** How recent a history is: its server's current epoch (f.a) and its last zxid. */
const history = { epoch: 'number', zxid: 'token' } as const;
/** Another server's history, and that of the server which compares them. */
const histories = { node: 'node', ...history, ownEpoch: 'number', ownZxid: 'token' } as const;
/** An epoch, and the last epoch that the follower had promised (f.p). */
const promise = { epoch: 'number', promised: 'number' } as const;
const rounds = { round: 'number', ownRound: 'number' } as const;

/** The rules of ZAB, by phase. A source names the paper's steps for the follower (f) and the leader (l). */
export const zabRules = {
  'persist-state': {
    group: 'always',
    source: ['zab', 'IV'],
    reasons: { 'own-promise-unsaved': { outcome: 'held', values: { epoch: 'number' } } },
    events: ['started', 'restarted', 'disk-lost'],
  },
  'one-leader-at-a-time': {
    group: 'always',
    source: ['zab', 'II, IV'],
    reasons: {
      'still-looking': { outcome: 'ignored', values: {} },
      'not-my-leader': { outcome: 'ignored', values: { leader: 'node' } },
      'other-epoch': { outcome: 'ignored', values: { epoch: 'number', ownEpoch: 'number' } },
      'wrong-role': { outcome: 'ignored', values: { isLeader: 'flag' } },
    },
  },

  'start-election': {
    group: 'election',
    source: ['zab', 'V'],
    reasons: {
      started: { outcome: 'acted', values: {} },
      'leader-silent': { outcome: 'acted', values: { leader: 'node' } },
      'leader-gone': { outcome: 'acted', values: { leader: 'node' } },
      'leader-looking': { outcome: 'accepted', values: rounds },
      'no-quorum': { outcome: 'acted', values: tally },
      'discovery-stalled': { outcome: 'acted', values: {} },
    },
    events: ['note:looking'],
  },
  'vote-for-most-recent': {
    group: 'election',
    source: ['zab', 'V'],
    sends: ['Notification'],
    reasons: {
      voted: { outcome: 'accepted', values: histories },
      'voted-for-self': { outcome: 'accepted', values: history },
      'vote-kept': { outcome: 'accepted', values: { node: 'node', ...history } },
      'no-candidate': { outcome: 'held', values: {} },
    },
    events: ['note:votes-for'],
  },
  'win-election': {
    group: 'election',
    source: ['zab', 'V'],
    sends: ['Notification'],
    reasons: {
      'too-few-votes': { outcome: 'held', values: tally },
      'awaiting-better-candidate': { outcome: 'held', values: tally },
      elected: { outcome: 'accepted', values: tally },
      'leadership-announced': { outcome: 'accepted', values: {} },
      'leader-found': { outcome: 'accepted', values: {} },
      'election-over': { outcome: 'ignored', values: { leader: 'node' } },
    },
    events: ['note:prospective-leader-elected'],
  },
  'election-rounds': {
    group: 'election',
    source: null,
    reasons: {
      'older-round': { outcome: 'rejected', values: rounds },
      'sender-disconnected': { outcome: 'ignored', values: {} },
      'candidate-gone': { outcome: 'acted', values: { node: 'node' } },
      'round-expired': { outcome: 'acted', values: { node: 'node' } },
    },
    events: ['note:looking'],
  },
  'fast-election': {
    group: 'election',
    source: null,
    reasons: {
      'first-epoch': { outcome: 'acted', values: { leader: 'node' } },
      'winner-predicted': { outcome: 'accepted', values: { node: 'node', ...history } },
    },
    events: ['note:prospective-leader-elected', 'note:epoch-promised'],
  },

  'propose-epoch': {
    group: 'discovery',
    source: ['zab', 'IV (f.1.1, l.1.1)'],
    sends: ['FollowerInfo', 'LeaderInfo'],
    reasons: {
      'too-few-followers': { outcome: 'held', values: tally },
      'epoch-proposed': { outcome: 'accepted', values: { epoch: 'number', ...tally } },
      'later-epoch': { outcome: 'rejected', values: promise },
    },
    events: ['note:epoch-promised', 'note:looking'],
  },
  'promise-epoch': {
    group: 'discovery',
    source: ['zab', 'IV (f.1.2)'],
    sends: ['AckEpoch'],
    reasons: {
      'epoch-promised': { outcome: 'accepted', values: promise },
      'promise-repeated': { outcome: 'accepted', values: { epoch: 'number' } },
      'joined-without-promise': { outcome: 'accepted', values: { epoch: 'number' } },
    },
    events: ['note:epoch-promised'],
  },
  'reject-older-epochs': {
    group: 'discovery',
    source: ['zab', 'IV (f.1.2, f.2.1)'],
    reasons: {
      'epoch-refused': { outcome: 'rejected', values: promise },
      'older-proposal': { outcome: 'ignored', values: promise, isListed: true },
      'older-epoch-unchecked': { outcome: 'accepted', values: promise, isListed: true },
    },
    events: ['note:epoch-refused', 'note:looking'],
  },
  'await-promises': {
    group: 'discovery',
    source: ['zab', 'IV (l.1.2)'],
    reasons: {
      'too-few-promises': { outcome: 'held', values: { epoch: 'number', ...tally } },
      'not-a-promise': { outcome: 'ignored', values: { epoch: 'number' } },
      'quorum-promised': { outcome: 'accepted', values: { epoch: 'number', ...tally } },
      'quorum-unreachable': { outcome: 'acted', values: { epoch: 'number', ...tally } },
    },
    events: ['note:looking', 'note:synchronizes'],
  },
  'most-recent-history': {
    group: 'discovery',
    source: ['zab', 'IV (l.1.2)'],
    reasons: {
      'follower-ahead': { outcome: 'ignored', values: histories },
      'behind-followers': { outcome: 'acted', values: histories },
      'history-unchecked': { outcome: 'accepted', values: histories },
      'vote-unchecked': { outcome: 'accepted', values: histories },
    },
    events: ['note:looking', 'note:votes-for', 'note:synchronizes'],
  },

  'send-history': {
    group: 'synchronization',
    source: ['zab', 'IV (l.2.1), V'],
    sends: ['Diff', 'Trunc', 'Snap', 'NewLeader', 'Propose'],
    reasons: {
      'diff-sent': { outcome: 'accepted', values: { last: 'token', lacks: 'number' } },
      'trunc-sent': { outcome: 'accepted', values: { last: 'token', keep: 'token' } },
      'snap-sent': { outcome: 'accepted', values: { last: 'token', compacted: 'token' } },
    },
    events: ['note:synchronizes'],
  },
  'copy-history': {
    group: 'synchronization',
    source: ['zab', 'IV (f.2.1)'],
    reasons: {
      'history-kept': { outcome: 'accepted', values: { last: 'token' } },
      'history-truncated': { outcome: 'accepted', values: { last: 'token', keep: 'token' } },
      'snapshot-accepted': { outcome: 'accepted', values: { last: 'token', zxid: 'token' } },
      'already-synchronizing': { outcome: 'ignored', values: {} },
      'history-changed': { outcome: 'ignored', values: { last: 'token', reported: 'token' } },
      'history-diverged': { outcome: 'ignored', values: { keep: 'token' }, isListed: true },
      'committed-transaction-kept': { outcome: 'ignored', values: { keep: 'token' }, isListed: true },
      'not-synchronized': { outcome: 'ignored', values: {} },
    },
    events: ['note:history-truncated'],
  },
  'adopt-epoch': {
    group: 'synchronization',
    source: ['zab', 'IV (f.2.1)'],
    sends: ['Ack'],
    reasons: {
      'history-incomplete': { outcome: 'ignored', values: { index: 'number', ownIndex: 'number' } },
      'epoch-adopted': { outcome: 'accepted', values: { epoch: 'number', index: 'number' } },
      'already-adopted': { outcome: 'accepted', values: { epoch: 'number' } },
    },
    events: ['note:epoch-adopted'],
  },
  'establish-epoch': {
    group: 'synchronization',
    source: ['zab', 'IV (l.2.2)'],
    reasons: {
      'too-few-synchronized': { outcome: 'held', values: { epoch: 'number', ...tally } },
      established: { outcome: 'accepted', values: { epoch: 'number', ...tally } },
    },
    events: ['note:established'],
  },

  'propose-in-order': { group: 'broadcast', source: ['zab', 'IV (l.3.1)'], sends: ['Propose'], reasons: {} },
  'accept-in-order': {
    group: 'broadcast',
    source: ['zab', 'IV (f.3.2)'],
    sends: ['Ack'],
    reasons: {
      'proposal-stored': { outcome: 'accepted', values: { zxid: 'token', last: 'token' } },
      'proposal-known': { outcome: 'accepted', values: { last: 'token' } },
      'proposal-gap': { outcome: 'ignored', values: { missing: 'number', last: 'token' }, isListed: true },
      'zxid-out-of-order': { outcome: 'ignored', values: { last: 'token' }, isListed: true },
    },
  },
  'commit-on-quorum': {
    group: 'broadcast',
    source: ['zab', 'IV (l.3.2)'],
    sends: ['Commit'],
    reasons: {
      'too-few-acks': { outcome: 'held', values: { zxid: 'token', ...tally } },
      committed: { outcome: 'accepted', values: { zxid: 'token', ...tally } },
      'nothing-new': { outcome: 'accepted', values: {} },
      'ack-not-counted': { outcome: 'held', values: { epoch: 'number' } },
    },
    events: ['note:committed'],
  },
  'deliver-in-order': {
    group: 'broadcast',
    source: ['zab', 'IV (f.2.2, f.3.3)'],
    reasons: {
      'commit-learned': { outcome: 'accepted', values: { zxid: 'token' } },
      'commit-known': { outcome: 'ignored', values: {} },
      'commit-ahead': { outcome: 'ignored', values: { missing: 'number' } },
    },
  },
  'admit-followers': {
    group: 'broadcast',
    source: ['zab', 'IV (l.3.3, l.3.4)'],
    reasons: {
      'epoch-offered': { outcome: 'accepted', values: { epoch: 'number' } },
      'follower-unknown': { outcome: 'accepted', values: {} },
      'follower-joined': { outcome: 'accepted', values: { epoch: 'number' } },
    },
  },
  heartbeats: {
    group: 'broadcast',
    source: ['zab', 'V'],
    sends: ['Ping', 'Ack'],
    reasons: { ping: { outcome: 'accepted', values: {} } },
  },
  snapshots: {
    group: 'broadcast',
    source: ['zookeeper', '4.3'],
    reasons: {
      'snapshot-in-transit': { outcome: 'held', values: {} },
      'snapshot-stale': { outcome: 'ignored', values: { index: 'number', commitIndex: 'number' } },
      'busy-with-snapshot': { outcome: 'ignored', values: {} },
    },
    events: ['snapshot:taken', 'snapshot:sent', 'snapshot:installed', 'snapshot:rejected'],
  },

  'fifo-client-order': {
    group: 'clients',
    source: ['zookeeper', '2.3'],
    reasons: { 'writes-too-early': { outcome: 'rejected', values: { count: 'number' } } },
  },
  ...clientRules,
  'check-numbers': {
    group: 'safeguards',
    source: null,
    reasons: {
      'epoch-implausible': { outcome: 'rejected', values: promise },
      'no-epoch-left': { outcome: 'held', values: {} },
      'epoch-not-reached': { outcome: 'ignored', values: {} },
      'ack-beyond-history': { outcome: 'ignored', values: { index: 'number', ownIndex: 'number' } },
    },
    events: ['note:looking'],
  },
} as const satisfies RuleTable;

export type ZabReason = ReasonOf<typeof zabRules>;
