import { summarizeNames } from './names.en.js';
import { paxosNotesEn } from './paxos.en.js';
import { pbftNotesEn } from './pbft-notes.en.js';
import { formatEntryRange } from './run.en.js';
import {
  counted,
  emitterNames,
  formatNumber,
  formatRange,
  type NoteSentence,
  type Notes,
  namesIn,
  nodeNameIn,
  reasonText,
  rejectionReason,
  text,
} from './sentence.js';
import { zabNotesEn } from './zab.en.js';

const broadcasts = (first: number, last: number): string =>
  first === last
    ? `broadcast ${formatNumber(last)}`
    : `broadcasts ${formatNumber(first)} to ${formatNumber(last)}`;

/** Reasons for rejecting the vote request of the candidate `to`. */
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

/** English sentence for each protocol note code. A code that is missing here is displayed as it is. */
export const notesEn = {
  committed: (me, d, name) =>
    `${me} committed ${formatRange(d, 'first', 'last', formatEntryRange)}, stored by a quorum: ${summarizeNames(namesIn(d, 'holders', name))}.`,
  'vote-granted': (me, d, name) =>
    `${summarizeNames(emitterNames(me, d, name))} voted for ${nodeNameIn(d, 'to', name)} in term ${text(d, 'term')}.`,
  'vote-refused': (me, d, name) =>
    `${summarizeNames(emitterNames(me, d, name))} did not vote for ${nodeNameIn(d, 'to', name)}: ${rejectionReason(voteRejections, d, name)}.`,
  'pre-vote-granted': (me, d, name) =>
    `${summarizeNames(emitterNames(me, d, name))} granted ${nodeNameIn(d, 'to', name)} a pre-vote for term ${text(d, 'term')}.`,
  'pre-vote-refused': (me, d, name) =>
    `${summarizeNames(emitterNames(me, d, name))} denied ${nodeNameIn(d, 'to', name)} a pre-vote: ${rejectionReason(voteRejections, d, name)}.`,
  'read-by-lease': (me, d, name) => {
    const client = nodeNameIn(d, 'client', name);
    return `${me} used its lease to serve a read for ${client === me ? 'its own client' : client} at entry ${text(d, 'index')}, without a quorum.`;
  },
  'pre-vote-not-won': (me, d) =>
    `${me} lost the pre-vote (${text(d, 'yes')} for, ${text(d, 'no')} against) and stays in term ${text(d, 'term')}.`,
  'election-not-won': (me, d) =>
    `${me} did not win the election for term ${text(d, 'term')}: ${text(d, 'yes')} for, ${text(d, 'no')} against.`,
  'stepped-down': (me, d) =>
    `${me} stepped down as ${roles[text(d, 'was')] ?? text(d, 'was')}: ${reasonText(steppedDown, d)}.`,
  'term-raised': (me, d, name) =>
    `${me} moved to term ${text(d, 'term')} after a message from ${nodeNameIn(d, 'from', name)}.`,
  'second-leader': (me, d, name) =>
    `${nodeNameIn(d, 'from', name)} claims to be the leader of term ${text(d, 'term')}, but ${me} is.`,
  'log-truncated': (me, d) =>
    `${me} removed ${formatRange(d, 'from', 'to', formatEntryRange)} from its log, because of a conflict with the leader’s log.`,
  'append-rejected': (me, d, name) =>
    `${nodeNameIn(d, 'from', name)} rejected AppendEntries (no match at entry ${text(d, 'prevLogIndex')}), so ${me} retries from entry ${text(d, 'nextIndex')}.`,
  'snapshot-sent': (me, d, name) =>
    `${nodeNameIn(d, 'to', name)} needs entry ${text(d, 'nextIndex')}, which ${me} has compacted, so it gets a snapshot (InstallSnapshot).`,
  'learners-added': (me, d, name) =>
    `${me} added ${summarizeNames(namesIn(d, 'learners', name))} without a vote, to catch up first.`,
  'learner-caught-up': (me, d, name) =>
    `${nodeNameIn(d, 'node', name)} caught up with ${me}’s log and can become a voter.`,
  'learner-too-slow': (me, d, name) =>
    `${me} stopped waiting for ${summarizeNames(namesIn(d, 'nodes', name))} to catch up. The voters are unchanged.`,
  'joint-entered': (me, d, name) =>
    `${me} entered joint consensus: decisions need a majority of the old voters (${summarizeNames(namesIn(d, 'voters', name))}) and of the new (${summarizeNames(namesIn(d, 'incoming', name))}).`,
  'configuration-entered': (me, d, name) =>
    `${me} moved to the new configuration. Voters: ${summarizeNames(namesIn(d, 'voters', name))}.`,
  'configuration-rolled-back': (me, d, name) =>
    `${me} rolled back a membership change. Voters: ${summarizeNames(namesIn(d, 'voters', name))}.`,
  'transfer-began': (me, d, name) =>
    `${me} is transferring leadership to ${nodeNameIn(d, 'to', name)} and accepts no commands meanwhile.`,
  'transfer-aborted': (me, d, name) =>
    `The transfer to ${nodeNameIn(d, 'to', name)} timed out, so ${me} remains the leader.`,
  'no-term-left': (me) =>
    `${me} can’t become a candidate: a Byzantine node raised the term to its maximum. Start a new run.`,
  'timeout-now': (me, d, name) =>
    `${me} received TimeoutNow from ${nodeNameIn(d, 'from', name)} and starts an election immediately.`,
  'snapshot-stale': (me, d, name) =>
    `${me} already had everything in the snapshot from ${nodeNameIn(d, 'from', name)}.`,
  'broadcast-dropped': (me, d, name) =>
    `${me} stopped resending broadcast ${text(d, 'sequence')} to ${nodeNameIn(d, 'to', name)}: too many are unacknowledged.`,
  'relays-for-suspected': (me, d, name) =>
    `${nodeNameIn(d, 'origin', name)} may have crashed, so its broadcasts are relayed by ${summarizeNames(emitterNames(me, d, name))}.`,
  'broadcast-missed': (me, d, name) =>
    `${me} will never deliver ${nodeNameIn(d, 'origin', name)}’s ${formatRange(d, 'first', 'last', broadcasts)}: the other nodes ran out of buffer space.`,
  'node-suspected': (me, d, name) =>
    d['isReported'] === true
      ? `${nodeNameIn(d, 'node', name)} is suspected by ${summarizeNames(emitterNames(me, d, name))}, based on another node’s failure detector.`
      : `${nodeNameIn(d, 'node', name)} is suspected by ${summarizeNames(emitterNames(me, d, name))}: the failure detector got no response.`,
  'node-trusted': (me, d, name) =>
    `${nodeNameIn(d, 'node', name)} is no longer suspected by ${summarizeNames(emitterNames(me, d, name))}.`,
  'node-confirmed': (me, d, name) =>
    `${summarizeNames(emitterNames(me, d, name))} declared ${nodeNameIn(d, 'node', name)} failed: the suspicion was not refuted in time.`,
  'suspicion-refuted': (me, d) =>
    `${me} refuted a suspicion by announcing incarnation ${text(d, 'incarnation')}.`,
  'neighbour-down': (me, d, name) =>
    `${me} removed ${nodeNameIn(d, 'node', name)} as a neighbour: ${neighbourDown[text(d, 'why')] ?? text(d, 'why')}.`,
  'candidate-failed': (me, d, name) =>
    `${me} could not add ${nodeNameIn(d, 'node', name)} as a neighbour: there was no response.`,
  graft: (me, d, name) =>
    `${me} received only the ID of ${nodeNameIn(d, 'origin', name)}’s broadcast ${text(d, 'sequence')}, so it requests the message from ${nodeNameIn(d, 'to', name)} (GRAFT).`,
  'message-abandoned': (me, d, name) =>
    `${me} has no neighbour left to ask for ${nodeNameIn(d, 'origin', name)}’s broadcast ${text(d, 'sequence')}, and waits for anti-entropy.`,
  'tree-optimized': (me, d, name) =>
    `${me} now receives broadcasts from ${nodeNameIn(d, 'to', name)} instead of ${nodeNameIn(d, 'from', name)}, which saves ${counted(Number(d['fewer']), 'hop')}.`,
  'gap-abandoned': (me, d, name) =>
    `${me} stopped waiting for ${nodeNameIn(d, 'origin', name)}’s ${formatRange(d, 'from', 'to', broadcasts)}.`,
  'origin-refused': (me, d, name) =>
    `${me} rejects broadcasts from ${nodeNameIn(d, 'origin', name)}: it already tracks too many senders.`,
  ...paxosNotesEn,
  ...pbftNotesEn,
  ...zabNotesEn,
} as const satisfies Notes;

/** The type of a language's note table, which must have a sentence for every note code. */
export type NoteTable = { readonly [Code in keyof typeof notesEn]: NoteSentence };
