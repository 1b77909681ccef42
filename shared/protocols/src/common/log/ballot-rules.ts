import type { ReasonOf, RuleTable } from '../../core/index.js';
import { clientRules } from '../client/rules.js';

const tally = { ballot: 'number', promises: 'number', needed: 'number' } as const;

/** The rules that Paxos and Multi-Paxos share word for word. Each table puts them in its own order. */
export const ballotRules = {
  'reject-lower-prepare': {
    group: 'phase1',
    source: ['paxos-made-simple', '2.2'],
    reasons: { 'prepare-too-low': { outcome: 'rejected', values: { ballot: 'number', promised: 'number' } } },
    events: ['note:ballot-refused'],
  },
  'wait-for-majority': {
    group: 'phase2',
    source: ['paxos-made-simple', '2.2'],
    reasons: {
      'too-few-promises': { outcome: 'held', values: tally },
      'majority-promised': { outcome: 'accepted', values: tally },
      'late-promise': { outcome: 'ignored', values: { ballot: 'number', hasMajority: 'flag' } },
    },
    events: ['note:value-free', 'note:value-bound', 'note:ballot-won'],
  },
  'save-promises': {
    group: 'storage',
    source: ['paxos-made-simple', '2.5'],
    reasons: {},
    events: ['started', 'restarted', 'disk-lost'],
  },
  'save-accepted': { group: 'storage', source: ['paxos-made-simple', '2.5'], reasons: {} },
  'unique-ballots': {
    group: 'storage',
    source: ['paxos-made-simple', '2.5'],
    reasons: { 'foreign-ballot': { outcome: 'ignored', values: { ballot: 'number', owner: 'node?' } } },
    events: ['note:no-ballot-left'],
  },
  'check-messages': clientRules['check-messages'],
} as const satisfies RuleTable;

export type BallotReason = ReasonOf<typeof ballotRules>;
