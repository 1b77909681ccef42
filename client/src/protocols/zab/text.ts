import {
  defineSentences,
  formatEventField,
  getNodeNameFromField,
  getReasonText,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/lists.en.js';
import { formatCount, pluralize } from '../../ui/text/sentence.js';
import { createInvariantTexts } from '../common/invariant-text.js';
import type { ConsensusText } from '../protocol-text.js';

/** Text for each reason why a ZAB node enters the election phase. */
const reasons: { readonly [reason: string]: string } = {
  started: 'just started',
  'leader-silent': 'the leader timed out',
  'leader-gone': 'the leader is gone',
  'leader-looking': 'the leader stepped down',
  'candidate-gone': 'the elected node did not become leader',
  'epoch-refused': 'a later epoch was already promised',
  'no-quorum': 'no quorum is responding',
  'behind-followers': 'a follower has a newer history',
  'later-epoch': 'another node has promised a later epoch',
};

/** Text for ZAB. */
export const zabText = defineText('zab', {
  name: 'ZAB',
  description: 'ZooKeeper’s atomic broadcast: the most up-to-date node leads',
  survives: 'Survives crashes of a minority, in ZooKeeper',
  messageNames: {
    FollowerInfo: 'CEPOCH (FOLLOWERINFO)',
    LeaderInfo: 'NEWEPOCH (LEADERINFO)',
    AckEpoch: 'ACK-E (ACKEPOCH)',
  },
  indices: { lastIndex: 'last', commitIndex: 'committed', appliedIndex: 'delivered' },
  roles: {
    looking: 'election',
    'prospective-leader': 'prospective leader',
    leading: 'leader',
    following: 'follower',
  },
  phases: {
    election: 'election',
    discovery: 'discovery',
    synchronization: 'synchronization',
    broadcast: 'broadcast',
  },
  wording: {
    pauseAtVote: 'a prospective leader receives a vote or acknowledgement',
    epochLabel: (epoch) => (epoch === 0 ? '' : `epoch ${epoch}`),
  },
  sentences: {
    overwritten: ({ node, value }) => `“${value}” is truncated from ${node}’s history.`,
    'was-uncommitted': () =>
      'That transaction was uncommitted, and the new leader’s history does not contain it.',
  },
  invariants: createInvariantTexts({
    'one-leader-per-epoch': 'One leader per epoch',
    'one-promise-per-epoch': 'One promise per epoch',
    'epochs-monotonic': 'Epochs never decrease',
  }),
  timers: {
    tick: 'next tick',
    vote: 'resend vote',
    settle: 'wait for a better candidate',
  },
  fields: {
    phase: 'phase',
    acceptedEpoch: 'acceptedEpoch',
    currentEpoch: 'currentEpoch',
    lastZxid: 'last zxid',
    round: 'election round',
  },
  events: defineSentences({
    'note:looking': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} entered the election phase: ${getReasonText(reasons, d)}.`,
    'note:votes-for': (me, d, name) =>
      `Election: ${summarizeNames(getReportingNodeNames(me, d, name))} voted for ${getNodeNameFromField(d, 'to', name)} (epoch ${formatEventField(d, 'epoch')}, last zxid ${formatEventField(d, 'zxid')}).`,
    'note:prospective-leader-elected': (me) =>
      `${me} is the prospective leader and starts the discovery phase.`,
    'note:epoch-promised': (me, d, name) =>
      `Discovery: ${summarizeNames(getReportingNodeNames(me, d, name))} promised ${getNodeNameFromField(d, 'to', name)} to reject epochs below ${formatEventField(d, 'term')}.`,
    'note:epoch-refused': (me, d, name) =>
      `Discovery: ${me} rejected ${getNodeNameFromField(d, 'from', name)}’s epoch ${formatEventField(d, 'epoch')}, having promised epoch ${formatEventField(d, 'accepted')}.`,
    'note:synchronizes': (me, d, name) => {
      const to = getNodeNameFromField(d, 'to', name);
      const lacks = formatCount(Number(d['lacks']), 'transaction');
      switch (formatEventField(d, 'mode')) {
        case 'TRUNC':
          return `Synchronization (TRUNC): ${to} must drop its transactions after zxid ${formatEventField(d, 'keep')}, which ${me} does not have.${formatEventField(d, 'lacks') === '0' ? '' : ` It receives ${lacks}.`}`;
        case 'SNAP':
          return `Synchronization (SNAP): ${to} is too far behind, so ${me} sends a snapshot.`;
        default:
          return formatEventField(d, 'lacks') === '0'
            ? `Synchronization (DIFF): ${to} already has ${me}’s whole history.`
            : `Synchronization (DIFF): ${to} matches ${me} up to zxid ${formatEventField(d, 'keep')} and receives ${lacks}.`;
      }
    },
    'note:history-truncated': (me, d) => {
      const [from, to, last] = [
        formatEventField(d, 'from'),
        formatEventField(d, 'to'),
        formatEventField(d, 'last'),
      ];
      return from === to
        ? `${me} truncated entry ${to} (zxid ${last}).`
        : `${me} truncated entries ${from} to ${to} (last zxid ${last}).`;
    },
    'note:epoch-adopted': (me, d, name) => {
      const who = getReportingNodeNames(me, d, name);
      return `${summarizeNames(who)} ${pluralize(who.length, 'follows', 'follow')} ${getNodeNameFromField(d, 'leader', name)} in epoch ${formatEventField(d, 'epoch')}.`;
    },
    'note:established': (me, d) =>
      `${me} is the leader of epoch ${formatEventField(d, 'epoch')}: a quorum has synchronized, so the broadcast phase starts.`,
  }),
} satisfies ConsensusText);
