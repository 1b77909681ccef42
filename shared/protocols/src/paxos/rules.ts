import { ballotRules } from '../common/log/ballot-rules.js';
import type { ReasonOf, RuleTable } from '../core/index.js';

/** A message's ballot, and the highest ballot that the acceptor had promised when the message arrived. */
const ballots = { ballot: 'number', promised: 'number' } as const;
const tally = { ballot: 'number', value: 'value', votes: 'number', needed: 'number' } as const;

/** The rules of Paxos, in the order of section 2 of "Paxos Made Simple". */
export const paxosRules = {
  'send-prepare': {
    group: 'phase1',
    source: ['paxos-made-simple', '2.2'],
    sends: ['Prepare'],
    reasons: { 'ballot-started': { outcome: 'acted', values: { ballot: 'number', highest: 'number' } } },
    events: ['note:ballot-begun'],
  },
  'reject-lower-prepare': ballotRules['reject-lower-prepare'],
  promise: {
    group: 'phase1',
    source: ['paxos-made-simple', '2.2'],
    sends: ['Promise'],
    reasons: {
      promised: { outcome: 'accepted', values: ballots },
      'value-reported': { outcome: 'accepted', values: { ...ballots, earlier: 'number', value: 'value' } },
      'promise-repeated': { outcome: 'accepted', values: { ballot: 'number' } },
    },
    events: ['note:promised'],
  },

  'wait-for-majority': ballotRules['wait-for-majority'],
  'adopt-accepted-value': {
    group: 'phase2',
    source: ['paxos-made-simple', '2.2'],
    sends: ['Accept'],
    reasons: {
      'value-adopted': { outcome: 'accepted', values: { value: 'value', earlier: 'number' } },
      'value-free': { outcome: 'accepted', values: { value: 'value' } },
      'reports-unchecked': {
        outcome: 'accepted',
        values: { value: 'value', reported: 'value', earlier: 'number' },
      },
    },
    events: ['note:value-free', 'note:value-bound'],
  },
  'one-value-per-ballot': { group: 'phase2', source: ['paxos-made-simple', '2.2'], reasons: {} },
  'keep-promise': {
    group: 'phase2',
    source: ['paxos-made-simple', '2.2'],
    reasons: {
      'accept-too-low': { outcome: 'rejected', values: ballots },
      'promise-broken': { outcome: 'accepted', values: { ...ballots, value: 'value' } },
    },
    events: ['note:ballot-refused', 'note:accepted'],
  },
  accept: {
    group: 'phase2',
    source: ['paxos-made-simple', '2.2'],
    sends: ['Accepted'],
    reasons: {
      accepted: { outcome: 'accepted', values: { ...ballots, value: 'value' } },
      'accept-repeated': { outcome: 'accepted', values: { ballot: 'number' } },
    },
    events: ['note:accepted'],
  },

  'learn-from-majority': {
    group: 'learning',
    source: ['paxos-made-simple', '2.3'],
    reasons: {
      'too-few-votes': { outcome: 'held', values: tally },
      chosen: { outcome: 'accepted', values: tally },
      'old-acceptance': { outcome: 'ignored', values: { ballot: 'number', known: 'number' } },
      'already-learned': { outcome: 'ignored', values: {} },
    },
    events: ['note:chosen'],
  },
  'ask-for-value': {
    group: 'learning',
    source: ['paxos-made-simple', '2.3'],
    sends: ['Ask', 'Chosen'],
    reasons: {
      'chosen-sent': { outcome: 'accepted', values: { value: 'value' } },
      'nothing-learned': { outcome: 'accepted', values: { accepted: 'number?' } },
      'chosen-received': { outcome: 'accepted', values: { value: 'value' } },
      'still-undecided': { outcome: 'acted', values: {} },
    },
    events: ['note:chosen', 'note:ballot-begun'],
  },

  'retry-higher': {
    group: 'progress',
    source: ['paxos-made-simple', '2.2, 2.4'],
    reasons: {
      'pre-empted': { outcome: 'accepted', values: ballots },
      'late-refusal': { outcome: 'ignored', values: { ballot: 'number' } },
      'backoff-over': { outcome: 'acted', values: { promised: 'number' } },
    },
    events: ['note:pre-empted', 'note:ballot-begun'],
  },

  'save-promises': {
    ...ballotRules['save-promises'],
    reasons: { 'promise-unsaved': { outcome: 'acted', values: { ballot: 'number' } } },
  },
  'save-accepted': ballotRules['save-accepted'],
  'unique-ballots': ballotRules['unique-ballots'],

  'forward-values': {
    group: 'safeguards',
    source: null,
    sends: ['Propose'],
    reasons: {
      'value-taken': { outcome: 'accepted', values: { value: 'value' } },
      'has-value': { outcome: 'ignored', values: { value: 'value' } },
    },
    events: ['note:ballot-begun'],
  },
  'check-messages': ballotRules['check-messages'],
} as const satisfies RuleTable;

export type PaxosReason = ReasonOf<typeof paxosRules>;
