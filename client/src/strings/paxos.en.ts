import { summarizeNames } from '../ui/text/names.en.js';
import {
  type EventSentenceFormatters,
  formatCount,
  formatEventField,
  formatNumber,
  getNodeNameFromField,
  getReportingNodeNames,
  pluralize,
} from '../ui/text/sentence.js';

/** English text for the table of Paxos ballots. */
export const ballotsEn = {
  promised: 'promised',
  accepted: 'accepted',
  chosen: 'learned',
  /**
   * Formats the label under a node in the cluster diagram: the ballot that it has promised and the value that
   * it has accepted.
   */
  state: (promised: number, accepted: string | null) =>
    accepted === null
      ? `promised ${formatNumber(promised)}`
      : `accepted ${accepted} · promised ${formatNumber(promised)}`,
  learned: (value: string) => `learned ${value}`,
  nothingChosen: 'Nothing chosen yet',
  nothing: 'No value has been accepted yet.',
  progress: (value: string, votes: number, quorum: number, ballot: number) =>
    `“${value}” has ${formatCount(votes, 'acceptance')} in ballot ${formatNumber(ballot)}. The quorum is ${quorum}.`,
  again: (value: string, votes: number, quorum: number, ballot: number) =>
    `“${value}” is proposed again because it may already be chosen. It has ${votes} of the ${quorum} acceptances needed in ballot ${formatNumber(ballot)}.`,
  notLearned: (value: string, votes: number, ballot: number) =>
    `“${value}” is chosen, with ${formatCount(votes, 'acceptance')} in ballot ${formatNumber(ballot)}, but no node has learned that yet.`,
  isChosen: (value: string, by: string, known: number, all: number) =>
    `${by}’s “${value}” is chosen. ${known === all ? 'Every node has' : `${known} of ${all} nodes ${pluralize(known, 'has', 'have')}`} learned it.`,
  conflict: (one: string, other: string) =>
    `Nodes have learned two different values: “${one}” and “${other}”.`,
  of: (value: string, by: string) => `“${value}”, proposed by ${by}`,
  crashMidProposal: 'Crash proposer in phase 2',
  crashMidProposalTitle:
    'Your node proposes a value and crashes after one other node accepts it. Exactly a quorum stays up',
  crashMidProposalValue: 'red',
  alreadyProposed: 'A value has already been proposed. Start a new run.',
  needsFive: 'This needs five or seven voters, including this tab.',
  /** Labels for Paxos's state fields in the inspector. */
  detail: {
    promised: 'promised ballot',
    accepted: 'accepted ballot',
    acceptedValue: 'accepted value',
    acceptedBy: 'accepted value’s proposer',
    acceptedDigest: 'accepted digest',
    chosenValue: 'chosen value',
    chosenBy: 'chosen value’s proposer',
    chosenDigest: 'chosen digest',
    quorum: 'quorum',
    wanted: 'own value',
  } as { readonly [field: string]: string },
};

/** English text for proposing a Paxos value and reporting the outcome. */
export const proposeEn = {
  title: (name: string) => `Propose a value via ${name}`,
  placeholder: 'pizza',
  help: 'Only one of the proposed values is chosen.',
  pending: (value: string) => `Proposing “${value}”…`,
  own: (value: string) => `“${value}” is chosen.`,
  same: (value: string, by: string) => `“${value}” is chosen. ${by} proposed the same value.`,
  another: (own: string, value: string, by: string) => `${by}’s “${value}” is chosen, not your “${own}”.`,
};

/** English sentences for the explanatory notes that Paxos adds to the trace, keyed by the note's code. */
export const paxosNotesEn = {
  'ballot-begun': (me, d) => `Phase 1: ${me} sent Prepare for ballot ${formatEventField(d, 'ballot')}.`,
  promised: (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} promised ${getNodeNameFromField(d, 'to', name)} to reject ballots below ${formatEventField(d, 'ballot')}.`,
  'ballot-refused': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} rejected ${getNodeNameFromField(d, 'to', name)}’s ballot ${formatEventField(d, 'ballot')}, having promised ballot ${formatEventField(d, 'promised')}.`,
  'ballot-won': (me, d) =>
    `${me} completed phase 1 and is the leader: a quorum promised ballot ${formatEventField(d, 'ballot')} for all later slots.`,
  'value-free': (me, d) =>
    `Phase 2: no promise for ballot ${formatEventField(d, 'ballot')} reported an accepted value, so ${me} is free to propose “${formatEventField(d, 'value')}”.`,
  'value-bound': (me, d, name) =>
    `Phase 2: ${me} must propose ${getNodeNameFromField(d, 'by', name)}’s “${formatEventField(d, 'value')}” in ballot ${formatEventField(d, 'ballot')}, because it was accepted in ballot ${formatEventField(d, 'earlier')}.`,
  'pre-empted': (me, d, name) =>
    `${me} abandoned ballot ${formatEventField(d, 'ballot')}: ${getNodeNameFromField(d, 'from', name) === me ? 'it has itself' : `${getNodeNameFromField(d, 'from', name)} has`} promised ballot ${formatEventField(d, 'promised')}.`,
  'no-ballot-left': (me) =>
    `${me} can’t propose: a Byzantine node used the highest possible ballot. Start a new run.`,
  accepted: (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} accepted “${formatEventField(d, 'value')}” in ballot ${formatEventField(d, 'ballot')}.`,
  chosen: (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} learned that ${getNodeNameFromField(d, 'by', name)}’s “${formatEventField(d, 'value')}” is chosen.`,
} as const satisfies EventSentenceFormatters;
