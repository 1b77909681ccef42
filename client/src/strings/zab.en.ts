import { summarizeNames } from '../ui/text/names.en.js';
import {
  type EventSentenceFormatters,
  formatCount,
  formatEventField,
  getNodeNameFromField,
  getReasonText,
  getReportingNodeNames,
  pluralize,
} from '../ui/text/sentence.js';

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

/** English sentences for the explanatory notes that ZAB adds to the trace, keyed by the note's code. */
export const zabNotesEn = {
  looking: (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} entered the election phase: ${getReasonText(reasons, d)}.`,
  'votes-for': (me, d, name) =>
    `Election: ${summarizeNames(getReportingNodeNames(me, d, name))} voted for ${getNodeNameFromField(d, 'to', name)} (epoch ${formatEventField(d, 'epoch')}, last zxid ${formatEventField(d, 'zxid')}).`,
  'prospective-leader-elected': (me) => `${me} is the prospective leader and starts the discovery phase.`,
  'epoch-promised': (me, d, name) =>
    `Discovery: ${summarizeNames(getReportingNodeNames(me, d, name))} promised ${getNodeNameFromField(d, 'to', name)} to reject epochs below ${formatEventField(d, 'term')}.`,
  'epoch-refused': (me, d, name) =>
    `Discovery: ${me} rejected ${getNodeNameFromField(d, 'from', name)}’s epoch ${formatEventField(d, 'epoch')}, having promised epoch ${formatEventField(d, 'accepted')}.`,
  synchronizes: (me, d, name) => {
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
  'history-truncated': (me, d) => {
    const [from, to, last] = [
      formatEventField(d, 'from'),
      formatEventField(d, 'to'),
      formatEventField(d, 'last'),
    ];
    return from === to
      ? `${me} truncated uncommitted entry ${to} (zxid ${last}).`
      : `${me} truncated uncommitted entries ${from} to ${to} (last zxid ${last}).`;
  },
  'epoch-adopted': (me, d, name) => {
    const who = getReportingNodeNames(me, d, name);
    return `${summarizeNames(who)} ${pluralize(who.length, 'follows', 'follow')} ${getNodeNameFromField(d, 'leader', name)} in epoch ${formatEventField(d, 'epoch')}.`;
  },
  established: (me, d) =>
    `${me} is the leader of epoch ${formatEventField(d, 'epoch')}: a quorum has synchronized, so the broadcast phase starts.`,
} as const satisfies EventSentenceFormatters;
