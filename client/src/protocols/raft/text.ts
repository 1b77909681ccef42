import { getOwn } from '@quorate/protocols/core';
import {
  defineSentences,
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
  getReasonText,
  getRejectionReasonText,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import { formatEntryRange, summarizeNames } from '../../ui/text/lists.en.js';
import { pluralize } from '../../ui/text/sentence.js';
import { createInvariantTexts } from '../common/invariant-text.js';
import type { ConsensusText } from '../protocol-text.js';

/** Text for each reason why a node rejects a vote request. `to` is the candidate's name. */
const voteRejections: { readonly [reason: string]: (to: string) => string } = {
  'older-term': (to) => `${to} sent the request in an earlier term`,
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

/** Text for Raft. */
export const raftText = defineText('raft', {
  name: 'Raft',
  description: 'a replicated log with an elected leader',
  survives: 'Survives crashes of a minority, but no liar',
  indices: { lastIndex: 'lastLogIndex', commitIndex: 'commitIndex', appliedIndex: 'lastApplied' },
  roles: {
    follower: 'follower',
    'pre-candidate': 'pre-candidate',
    candidate: 'candidate',
    leader: 'leader',
  },
  timers: {
    commit: 'commit notice',
  },
  fields: {
    votedFor: 'votedFor',
  },
  wording: {
    epoch: 'term',
    epochLabel: (epoch) => `term ${epoch}`,
  },
  invariants: createInvariantTexts({
    'election-safety': 'Election Safety',
    'leader-append-only': 'Leader Append-Only',
    'log-matching': 'Log Matching',
    'leader-completeness': 'Leader Completeness',
    'one-vote-per-term': 'One vote per term',
    'state-machine-safety': 'State Machine Safety',
    'term-monotonic': 'Terms never decrease',
  }),
  events: defineSentences({
    'role:leader': (me, d) => `${me} became the leader of term ${formatEventField(d, 'epoch')}.`,
    'role:candidate': (me, d) =>
      `${me} became a candidate in term ${formatEventField(d, 'epoch')} and sent RequestVote.`,
    'role:pre-candidate': (me) => `${me} timed out and started a trial election (PreVote).`,
    'role:follower': (_, d, name) => {
      const names = getNodeNamesFromField(d, 'nodes', name);
      const follow = pluralize(names.length, 'follows', 'follow');
      return `${summarizeNames(names)} ${follow} ${name(formatEventField(d, 'leader'))} in term ${formatEventField(d, 'epoch')}.`;
    },
    'note:vote-granted': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} voted for ${getNodeNameFromField(d, 'to', name)} in term ${formatEventField(d, 'term')}.`,
    'note:vote-refused': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} did not vote for ${getNodeNameFromField(d, 'to', name)}: ${getRejectionReasonText(voteRejections, d, name)}.`,
    'note:pre-vote-granted': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} granted ${getNodeNameFromField(d, 'to', name)} a pre-vote for term ${formatEventField(d, 'term')}.`,
    'note:pre-vote-refused': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} denied ${getNodeNameFromField(d, 'to', name)} a pre-vote: ${getRejectionReasonText(voteRejections, d, name)}.`,
    'note:pre-vote-not-won': (me, d) =>
      `${me} lost the pre-vote (${formatEventField(d, 'yes')} for, ${formatEventField(d, 'no')} against) and stays in term ${formatEventField(d, 'term')}.`,
    'note:election-not-won': (me, d) =>
      `${me} did not win the election for term ${formatEventField(d, 'term')}: ${formatEventField(d, 'yes')} for, ${formatEventField(d, 'no')} against.`,
    'note:stepped-down': (me, d) =>
      `${me} stepped down as ${getOwn(roles, formatEventField(d, 'was')) ?? formatEventField(d, 'was')}: ${getReasonText(steppedDown, d)}.`,
    'note:term-raised': (me, d, name) =>
      `${me} moved to term ${formatEventField(d, 'term')} after a message from ${getNodeNameFromField(d, 'from', name)}.`,
    'note:read-unconfirmed': (me, d, name) =>
      `${me} answered ${getNodeNameFromField(d, 'client', name)}’s read at entry ${formatEventField(d, 'index')}, without confirming that it still leads.`,
    'note:second-leader': (me, d, name) =>
      `${getNodeNameFromField(d, 'from', name)} claims to be the leader of term ${formatEventField(d, 'term')}, but ${me} is.`,
    'note:log-truncated': (me, d) =>
      `${me} removed ${formatRangeFromFields(d, 'from', 'to', formatEntryRange)} from its log, because of a conflict with the leader’s log.`,
    'note:append-rejected': (me, d, name) =>
      `${getNodeNameFromField(d, 'from', name)} rejected AppendEntries (no match at entry ${formatEventField(d, 'prevLogIndex')}), so ${me} retries from entry ${formatEventField(d, 'nextIndex')}.`,
    'note:snapshot-sent': (me, d, name) =>
      `${getNodeNameFromField(d, 'to', name)} needs entry ${formatEventField(d, 'nextIndex')}, which ${me} has compacted, so it gets a snapshot (InstallSnapshot).`,
    'note:learners-added': (me, d, name) =>
      `${me} added ${summarizeNames(getNodeNamesFromField(d, 'learners', name))} without a vote, to catch up first.`,
    'note:learner-ahead': (me, d, name) =>
      `${getNodeNameFromField(d, 'from', name)} returned with the higher term ${formatEventField(d, 'term')}, so ${me} starts an election immediately.`,
    'note:learner-caught-up': (me, d, name) =>
      `${getNodeNameFromField(d, 'node', name)} caught up with ${me}’s log and can become a voter.`,
    'note:learner-too-slow': (me, d, name) =>
      `${me} stopped waiting for ${summarizeNames(getNodeNamesFromField(d, 'nodes', name))} to catch up. The voters are unchanged.`,
    'note:joint-entered': (me, d, name) =>
      `${me} entered joint consensus: decisions need a majority of the old voters (${summarizeNames(getNodeNamesFromField(d, 'voters', name))}) and of the new (${summarizeNames(getNodeNamesFromField(d, 'incoming', name))}).`,
    'note:configuration-entered': (me, d, name) =>
      `${me} moved to the new configuration. Voters: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
    'note:configuration-rolled-back': (me, d, name) =>
      `${me} rolled back a membership change. Voters: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
    'note:transfer-began': (me, d, name) =>
      `${me} is transferring leadership to ${getNodeNameFromField(d, 'to', name)} and accepts no commands meanwhile.`,
    'note:transfer-aborted': (me, d, name) =>
      `The transfer to ${getNodeNameFromField(d, 'to', name)} timed out, so ${me} remains the leader.`,
    'note:no-term-left': (me) =>
      `${me} can’t become a candidate: a Byzantine node raised the term to its maximum. Start a new run.`,
    'note:timeout-now': (me, d, name) =>
      `${me} received TimeoutNow from ${getNodeNameFromField(d, 'from', name)} and starts an election immediately.`,
    'note:snapshot-stale': (me, d, name) =>
      `${me} already had everything in the snapshot from ${getNodeNameFromField(d, 'from', name)}.`,
  }),
} satisfies ConsensusText);
