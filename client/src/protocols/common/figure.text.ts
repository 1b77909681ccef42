import { defineText } from '../../ui/text/language.js';

/** The labels in the protocols' figures. Names of messages that come from a paper are not translated. */
export const labelsText = defineText('figureLabels', {
  heartbeat: 'heartbeat',
  request: 'request',
  reply: 'reply',
  redirect: 'not the leader',
  rejected: 'rejected',
  voteGranted: 'vote granted',
  voteDenied: 'vote denied',
  voteFor: (name: string) => `vote for ${name}`,
  stored: (index: number) => `stored ${index}`,
  commit: (index: number) => `heartbeat, commit ${index}`,
  chosen: (slot: number) => `heartbeat, ${slot} chosen`,
  bogus: 'made-up value',
  /** The counts towards a quorum. `tally` is a fraction such as 2/3. */
  counts: {
    votes: (tally: string) => `${tally} votes`,
    copies: (tally: string) => `${tally} copies`,
    promises: (tally: string) => `${tally} promises`,
    accepts: (tally: string) => `${tally} accepted`,
    acks: (tally: string) => `${tally} ACKs`,
    prepares: (tally: string) => `${tally} prepares`,
    commits: (tally: string) => `${tally} commits`,
  },
  headings: { index: 'index', slot: 'slot', sequence: 'number', order: 'order', delivered: 'delivered', outputs: 'outputs' },
  paxosColumns: ['promised', 'accepted', 'learned'],
  wants: (value: string) => `wants ${value}`,
  lacks: (sequence: number) => `waits for no. ${sequence}`,
  holdsLease: 'holds the lease',
  grantedLease: 'granted a lease',
  sender: 'sender',
  delivered: 'delivered',
  notDelivered: 'not delivered',
  suspects: (names: string) => `suspects ${names}`,
  tree: 'tree',
});
