import { summarizeNames } from '../ui/text/names.en.js';
import {
  type EventSentenceFormatter,
  type EventSentenceFormatters,
  formatCount,
  formatEventField,
  formatNumber,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
  getReasonText,
  getRejectionReasonText,
  getReportingNodeNames,
} from '../ui/text/sentence.js';
import { paxosNotesEn } from './paxos.en.js';
import { pbftNotesEn } from './pbft-notes.en.js';
import { formatEntryRange } from './run.en.js';
import { zabNotesEn } from './zab.en.js';

const broadcasts = (first: number, last: number): string =>
  first === last
    ? `broadcast ${formatNumber(last)}`
    : `broadcasts ${formatNumber(first)} to ${formatNumber(last)}`;

/** Text for each reason why a node rejects a vote request. `to` is the candidate's name. */
const voteRejections: { readonly [reason: string]: (to: string) => string } = {
  'older-term': (to) => `${to}’s term is stale`,
  'already-voted': () => 'already voted in this term',
  'leader-active': () => 'the current leader is still active',
  'log-older': (to) => `${to}’s log ends in an older term`,
  'log-shorter': (to) => `${to}’s log is shorter`,
};

const steppedDown: { readonly [reason: string]: string } = {
  'higher-term': 'it saw a higher term',
  'no-quorum': 'it lost contact with a quorum (CheckQuorum)',
  'clock-jumped': 'its clock jumped, so there may be a new leader',
  removed: 'it is no longer a voter',
};

const roles: { readonly [role: string]: string } = {
  leader: 'leader',
  candidate: 'candidate',
  'pre-candidate': 'pre-candidate',
};

/** Reasons for removing a gossip neighbour. */
const neighbourDown: { readonly [why: string]: string } = {
  failed: 'the neighbour stopped responding',
  disconnected: 'the neighbour disconnected',
  dropped: 'another neighbour took its place',
};

/**
 * English sentences for the explanatory notes that protocols add to the trace, keyed by the note's code. A
 * code without a sentence is displayed as it is.
 */
export const protocolNotesEn = {
  committed: (me, d, name) =>
    `${me} committed ${formatRangeFromFields(d, 'first', 'last', formatEntryRange)}, stored by a quorum: ${summarizeNames(getNodeNamesFromField(d, 'holders', name))}.`,
  'vote-granted': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} voted for ${getNodeNameFromField(d, 'to', name)} in term ${formatEventField(d, 'term')}.`,
  'vote-refused': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} did not vote for ${getNodeNameFromField(d, 'to', name)}: ${getRejectionReasonText(voteRejections, d, name)}.`,
  'pre-vote-granted': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} granted ${getNodeNameFromField(d, 'to', name)} a pre-vote for term ${formatEventField(d, 'term')}.`,
  'pre-vote-refused': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} denied ${getNodeNameFromField(d, 'to', name)} a pre-vote: ${getRejectionReasonText(voteRejections, d, name)}.`,
  'read-by-lease': (me, d, name) => {
    const client = getNodeNameFromField(d, 'client', name);
    return `${me} used its lease to serve a read for ${client === me ? 'its own client' : client} at entry ${formatEventField(d, 'index')}, without a quorum.`;
  },
  'pre-vote-not-won': (me, d) =>
    `${me} lost the pre-vote (${formatEventField(d, 'yes')} for, ${formatEventField(d, 'no')} against) and stays in term ${formatEventField(d, 'term')}.`,
  'election-not-won': (me, d) =>
    `${me} did not win the election for term ${formatEventField(d, 'term')}: ${formatEventField(d, 'yes')} for, ${formatEventField(d, 'no')} against.`,
  'stepped-down': (me, d) =>
    `${me} stepped down as ${roles[formatEventField(d, 'was')] ?? formatEventField(d, 'was')}: ${getReasonText(steppedDown, d)}.`,
  'term-raised': (me, d, name) =>
    `${me} moved to term ${formatEventField(d, 'term')} after a message from ${getNodeNameFromField(d, 'from', name)}.`,
  'second-leader': (me, d, name) =>
    `${getNodeNameFromField(d, 'from', name)} claims to be the leader of term ${formatEventField(d, 'term')}, but ${me} is.`,
  'log-truncated': (me, d) =>
    `${me} removed ${formatRangeFromFields(d, 'from', 'to', formatEntryRange)} from its log, because of a conflict with the leader’s log.`,
  'append-rejected': (me, d, name) =>
    `${getNodeNameFromField(d, 'from', name)} rejected AppendEntries (no match at entry ${formatEventField(d, 'prevLogIndex')}), so ${me} retries from entry ${formatEventField(d, 'nextIndex')}.`,
  'snapshot-sent': (me, d, name) =>
    `${getNodeNameFromField(d, 'to', name)} needs entry ${formatEventField(d, 'nextIndex')}, which ${me} has compacted, so it gets a snapshot (InstallSnapshot).`,
  'learners-added': (me, d, name) =>
    `${me} added ${summarizeNames(getNodeNamesFromField(d, 'learners', name))} without a vote, to catch up first.`,
  'learner-caught-up': (me, d, name) =>
    `${getNodeNameFromField(d, 'node', name)} caught up with ${me}’s log and can become a voter.`,
  'learner-too-slow': (me, d, name) =>
    `${me} stopped waiting for ${summarizeNames(getNodeNamesFromField(d, 'nodes', name))} to catch up. The voters are unchanged.`,
  'joint-entered': (me, d, name) =>
    `${me} entered joint consensus: decisions need a majority of the old voters (${summarizeNames(getNodeNamesFromField(d, 'voters', name))}) and of the new (${summarizeNames(getNodeNamesFromField(d, 'incoming', name))}).`,
  'configuration-entered': (me, d, name) =>
    `${me} moved to the new configuration. Voters: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
  'configuration-rolled-back': (me, d, name) =>
    `${me} rolled back a membership change. Voters: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
  'transfer-began': (me, d, name) =>
    `${me} is transferring leadership to ${getNodeNameFromField(d, 'to', name)} and accepts no commands meanwhile.`,
  'transfer-aborted': (me, d, name) =>
    `The transfer to ${getNodeNameFromField(d, 'to', name)} timed out, so ${me} remains the leader.`,
  'no-term-left': (me) =>
    `${me} can’t become a candidate: a Byzantine node raised the term to its maximum. Start a new run.`,
  'timeout-now': (me, d, name) =>
    `${me} received TimeoutNow from ${getNodeNameFromField(d, 'from', name)} and starts an election immediately.`,
  'snapshot-stale': (me, d, name) =>
    `${me} already had everything in the snapshot from ${getNodeNameFromField(d, 'from', name)}.`,
  'broadcast-dropped': (me, d, name) =>
    `${me} stopped resending broadcast ${formatEventField(d, 'sequence')} to ${getNodeNameFromField(d, 'to', name)}: too many are unacknowledged.`,
  'relays-for-suspected': (me, d, name) =>
    `${getNodeNameFromField(d, 'origin', name)} may have crashed, so its broadcasts are relayed by ${summarizeNames(getReportingNodeNames(me, d, name))}.`,
  'broadcast-missed': (me, d, name) =>
    `${me} will never deliver ${getNodeNameFromField(d, 'origin', name)}’s ${formatRangeFromFields(d, 'first', 'last', broadcasts)}: the other nodes ran out of buffer space.`,
  'node-suspected': (me, d, name) =>
    d['isReported'] === true
      ? `${getNodeNameFromField(d, 'node', name)} is suspected by ${summarizeNames(getReportingNodeNames(me, d, name))}, based on another node’s failure detector.`
      : `${getNodeNameFromField(d, 'node', name)} is suspected by ${summarizeNames(getReportingNodeNames(me, d, name))}: the failure detector got no response.`,
  'node-trusted': (me, d, name) =>
    `${getNodeNameFromField(d, 'node', name)} is no longer suspected by ${summarizeNames(getReportingNodeNames(me, d, name))}.`,
  'node-confirmed': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} declared ${getNodeNameFromField(d, 'node', name)} failed: the suspicion was not refuted in time.`,
  'suspicion-refuted': (me, d) =>
    `${me} refuted a suspicion by announcing incarnation ${formatEventField(d, 'incarnation')}.`,
  'neighbour-down': (me, d, name) =>
    `${me} removed ${getNodeNameFromField(d, 'node', name)} as a neighbour: ${neighbourDown[formatEventField(d, 'why')] ?? formatEventField(d, 'why')}.`,
  'candidate-failed': (me, d, name) =>
    `${me} could not add ${getNodeNameFromField(d, 'node', name)} as a neighbour: there was no response.`,
  graft: (me, d, name) =>
    `${me} received only the ID of ${getNodeNameFromField(d, 'origin', name)}’s broadcast ${formatEventField(d, 'sequence')}, so it requests the message from ${getNodeNameFromField(d, 'to', name)} (GRAFT).`,
  'message-abandoned': (me, d, name) =>
    `${me} has no neighbour left to ask for ${getNodeNameFromField(d, 'origin', name)}’s broadcast ${formatEventField(d, 'sequence')}, and waits for anti-entropy.`,
  'tree-optimized': (me, d, name) =>
    `${me} now receives broadcasts from ${getNodeNameFromField(d, 'to', name)} instead of ${getNodeNameFromField(d, 'from', name)}, which saves ${formatCount(Number(d['fewer']), 'hop')}.`,
  'gap-abandoned': (me, d, name) =>
    `${me} stopped waiting for ${getNodeNameFromField(d, 'origin', name)}’s ${formatRangeFromFields(d, 'from', 'to', broadcasts)}.`,
  'origin-refused': (me, d, name) =>
    `${me} rejects broadcasts from ${getNodeNameFromField(d, 'origin', name)}: it already tracks too many senders.`,
  ...paxosNotesEn,
  ...pbftNotesEn,
  ...zabNotesEn,
} as const satisfies EventSentenceFormatters;

/**
 * One language's sentences for the explanatory notes that protocols add to the trace. It must have a sentence
 * for every note code.
 */
export type EventSentenceTable = { readonly [Code in keyof typeof protocolNotesEn]: EventSentenceFormatter };
