import { defineText } from '../../ui/text/language.js';
import { createInvariantTexts } from './invariant-text.js';

/** The default terms for leaders and commits. A protocol can override them, as PBFT does with "primary". */
export const wordingText = defineText('wording', {
  leader: 'leader',
  staleLeader: 'stale leader',
  epoch: 'epoch',
  epochLabel: (epoch: number) => `epoch ${epoch}`,
  groupLeader: (name: string, epoch: string) => `Leader ${name}, ${epoch}`,
  groupNoLeader: (epoch: string) => `No leader, ${epoch}`,

  committed: 'committed',
  committedSoFar: 'Committed so far',

  pauseAtCandidacy: 'an election starts',
  pauseAtLead: 'a leader is elected',
  pauseAtCommit: 'a command commits',
  pauseAtVote: 'a candidate receives a vote',
});

/** The invariants that several families of protocols have. */
export const invariantsText = defineText(
  'invariants',
  createInvariantTexts({
    'commit-monotonic': 'Applied index never decreases',
    agreement: 'Agreement',
    'no-duplication': 'No duplication',
    'at-most-once': 'At-most-once execution',
    'fresh-reads': 'Fresh reads',
    integrity: 'Integrity',
    fifo: 'FIFO order',
    'fifo-order': 'FIFO order',
  }),
);

/** The labels in the protocols' figures. Names of messages that come from a paper are not translated. */
export const labelsText = defineText('figureLabels', {
  heartbeat: 'heartbeat',
  /** The author of the commands in a lab's set-up. */
  lab: 'The lab',
  request: 'request',
  reply: 'reply',
  redirect: 'not the leader',
  rejected: 'rejected',
  voteGranted: 'vote granted',
  voteDenied: 'vote denied',
  votes: 'votes',
  voteFor: (name: string) => `vote for ${name}`,
  votedFor: (name: string) => `voted for ${name}`,
  noVote: 'no vote',
  stored: (index: number) => `stored #${index}`,
  commit: (index: number) => `heartbeat, commit #${index}`,
  chosen: (slot: number) => `heartbeat, #${slot} chosen`,
  duplicate: 'duplicate',
  bogus: 'not proposed',
  headings: {
    index: 'index',
    slot: 'slot',
    sequence: 'number',
    order: 'order',
    delivered: 'delivered',
    outputs: 'outputs',
  },
  paxosColumns: ['promised', 'accepted', 'learned'],
  wants: (value: string) => `wants ${value}`,
  lacks: (sequence: number) => `waits for #${sequence}`,
  holdsLease: 'holds the lease',
  grantedLease: 'granted a lease',
  sender: (value: string) => `sender of ${value}`,
  delivered: (value: string) => `delivered ${value}`,
  notDelivered: (value: string) => `lacks ${value}`,
  relayed: (value: string, by: string) => `${value} via ${by}`,
  suspects: (names: readonly string[]) => `suspects ${names.join(' & ')}`,
  suspectsMany: (count: number) => `suspects ${count} nodes`,
  tree: 'znodes',
  paths: 'Latest value at each path',
  learned: 'Learned value',
  broadcasts: 'Broadcasts',
  reached: (nodes: number) => `delivered by ${nodes}`,
  spread: (hops: number, copies: number) => `hops: ${hops}, copies: ${copies}`,
});
