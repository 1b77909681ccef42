import type { raftRules } from '@quorate/protocols/raft/rules.js';
import { defineText } from '../../ui/text/language.js';
import { formatEntryRange } from '../../ui/text/lists.en.js';
import { formatCount } from '../../ui/text/sentence.js';
import type { LogRulesText } from '../common/log/rule-book.js';

export type LastEntries = {
  readonly me: string;
  readonly from: string;
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
  readonly ownLastTerm: number;
  readonly ownLastIndex: number;
};

function compareLogs({
  me,
  from,
  lastLogTerm,
  lastLogIndex,
  ownLastTerm,
  ownLastIndex,
}: LastEntries): string {
  if (ownLastIndex === 0) return `${me}’s log is empty, so no log is behind it.`;
  if (lastLogIndex === 0) return `${from}’s log is empty, and ${me}’s is not.`;
  if (lastLogTerm !== ownLastTerm)
    return `${from}’s log ends in term ${lastLogTerm}, and ${me}’s in term ${ownLastTerm}. The later term wins, whatever the lengths.`;
  return `Both logs end in term ${ownLastTerm}, so the length decides: ${from} has ${formatCount(lastLogIndex, 'entry', 'entries')}, and ${me} has ${ownLastIndex}.`;
}

function refuse({ me, from, isPreVote }: { me: string; from: string; isPreVote: boolean }): string {
  return `${me} refused ${from} its ${isPreVote ? 'pre-vote' : 'vote'}.`;
}

/** `needed` is null in a joint configuration. */
function describeQuorum(needed: number | null): string {
  return needed === null ? 'It takes a majority of the old voters and of the new.' : `A quorum is ${needed}.`;
}

function count(votes: number, needed: number | null, kind: string): string {
  return `${formatCount(votes, kind)} in all. ${describeQuorum(needed)}`;
}

function countCopies(copies: number, needed: number | null): string {
  return `${formatCount(copies, 'copy', 'copies')} on disk. ${describeQuorum(needed)}`;
}

export const raftRulesText = defineText<LogRulesText<typeof raftRules>>('raftRules', {
  groups: {
    always: 'Every node',
    candidate: 'Becoming the leader',
    requestVote: 'On RequestVote',
    appendEntries: 'On AppendEntries',
    leader: 'The leader',
    extensions: 'Extensions',
  },
  rules: {
    'persist-state': {
      name: 'Save before answering',
      statement:
        'A node saves its term and log on disk before it sends or counts anything that depends on them. It starts as a follower, with what it has saved.',
      prevents: 'After a restart, it could otherwise follow an old leader or lose a committed entry.',
    },
    'save-vote': {
      name: 'Save the vote',
      statement:
        'A node saves its vote on disk before it sends or counts it, and keeps to it after a restart.',
      prevents: 'After a restart, it could otherwise vote again, and give a term two leaders.',
    },
    'adopt-higher-term': {
      name: 'Adopt a higher term',
      statement:
        'A node that sees a higher term in any message first adopts it, and becomes a follower that has not voted in that term.',
      prevents: 'A leader that has been replaced would otherwise carry on.',
    },
    'reject-stale-term': {
      name: 'Reject an older term',
      statement: 'A node rejects a request from a term older than its own, and ignores a response from one.',
      prevents: 'An old leader could otherwise overwrite the new leader’s entries.',
    },
    'apply-in-order': {
      name: 'Apply in order',
      statement: 'A node applies only committed entries, in the order of its log.',
      prevents: 'The nodes’ stores could otherwise differ (State Machine Safety).',
    },
    'start-election': {
      name: 'Time out and ask for votes',
      statement:
        'If a random timeout passes without a message from the leader or a vote given, a node starts the next term as a candidate. It votes for itself and sends RequestVote with its last entry’s index and term.',
      prevents: 'A crashed leader would otherwise never be replaced.',
    },
    'win-majority': {
      name: 'Win with a majority',
      statement:
        'A candidate becomes the leader once a majority of all voters, counting itself, has voted for it in its current term.',
      prevents: 'Two majorities overlap, so a term can’t have two leaders (Election Safety).',
    },
    'one-vote-per-term': {
      name: 'One vote per term',
      statement: 'A node refuses its vote if it has already voted for another candidate in that term.',
      prevents: 'Two candidates could otherwise both win the term (Election Safety).',
    },
    'election-restriction': {
      name: 'Election restriction',
      statement:
        'A node refuses its vote if the candidate’s log is behind its own. It compares the last entries’ terms and, only if they are equal, the lengths.',
      prevents: 'A leader could otherwise lack a committed entry, and overwrite it (Leader Completeness).',
    },
    'grant-vote': {
      name: 'Otherwise, vote',
      statement:
        'A node votes for a candidate of its current term if it has voted for no other, and the candidate’s log is not behind. It saves the vote, and restarts its timer.',
      prevents: 'No candidate could otherwise win.',
    },
    'follow-leader': {
      name: 'Follow the term’s leader',
      statement:
        'A follower or candidate that gets AppendEntries of its current term follows the sender, and restarts its timer.',
      prevents: 'Needless elections would otherwise depose a working leader.',
    },
    'log-consistency-check': {
      name: 'Consistency check',
      statement:
        'A follower rejects AppendEntries unless its log has the entry just before the new ones, with the same index and term.',
      prevents: 'Two logs could otherwise agree on an entry and differ before it (Log Matching).',
    },
    'replace-conflicts': {
      name: 'Delete conflicting entries',
      statement:
        'If a new entry has the index of one of the follower’s but another term, the follower deletes its own from there on. It deletes nothing otherwise.',
      prevents: 'Uncommitted entries of an old leader would otherwise stay in the log.',
    },
    'append-entries': {
      name: 'Store the new entries',
      statement: 'The follower appends the entries that it lacks, saves them, and then acknowledges them.',
      prevents: 'The leader could otherwise count a copy that a crash erases.',
    },
    'follow-commit': {
      name: 'Learn what is committed',
      statement:
        'The follower commits up to the leader’s commit index, but no further than this message has shown its log to match.',
      prevents: 'It could otherwise apply an entry of its own that the leader does not have.',
    },
    'leader-appends': {
      name: 'Append and send',
      statement:
        'The leader appends each command to its log with its term, and never changes its own entries. It sends each follower the entries that it lacks, or else an empty heartbeat, with the preceding entry’s index and term.',
      prevents: 'One index and term could otherwise stand for two commands (Leader Append-Only).',
    },
    'retry-earlier': {
      name: 'Go back after a rejection',
      statement:
        'If a follower’s log does not match, the leader tries again from an earlier entry (nextIndex).',
      prevents: 'A follower that has fallen behind would otherwise never catch up.',
    },
    'commit-on-majority': {
      name: 'Commit with a majority',
      statement:
        'The leader commits an entry of its own term, with all before it, once a majority has stored it, counting itself. Only acknowledgements from this term count.',
      prevents: 'A later leader could otherwise be elected without that entry.',
    },
    'commit-current-term-only': {
      name: 'Commit only the current term',
      statement:
        'The leader never commits an entry of an earlier term by counting copies. It is committed with a later entry of the leader’s own term.',
      prevents: 'Such an entry can still be overwritten, although a majority stores it (Figure 8).',
    },
    snapshots: {
      name: 'Snapshots',
      statement:
        'A node replaces applied entries with a snapshot, which records the last one’s index and term, and the voters. A follower that needs them gets the leader’s snapshot, and installs it unless it has committed as much. It keeps its later entries if it has that last one, and otherwise discards its log.',
      prevents: 'The log would otherwise grow for ever.',
    },
    'joint-consensus': {
      name: 'Joint consensus',
      statement:
        'A node uses the latest list of voters in its log, and counts itself only if it is on it. One change runs at a time. It first commits a joint list, under which every decision needs an old and a new majority, and then the new list. A leader that is not on it then steps down.',
      prevents: 'The old and the new voters could otherwise each elect a leader.',
    },
    'transfer-leadership': {
      name: 'Hand over the leadership',
      statement:
        'A leader that hands over stops taking commands, brings its successor up to date and sends TimeoutNow. The successor starts an ordinary election at once.',
      prevents: 'The cluster would otherwise wait for a timeout when its leader leaves.',
    },
    'pre-vote': {
      name: 'PreVote',
      statement:
        'With PreVote, a node that times out first asks whether it could win. It starts a new term only if a majority finds its term and log recent enough. Asking changes no term. Nodes with an active leader refuse (here, only with CheckQuorum).',
      prevents:
        'A node that returns from a partition would otherwise depose the leader with its higher term.',
    },
    'check-quorum': {
      name: 'CheckQuorum',
      statement:
        'With CheckQuorum, a leader steps down if no majority answers it for an election timeout. While its leader is active, a node refuses candidates without adopting their term, except in a hand-over.',
      prevents: 'A leader that can send but not receive would otherwise block the cluster.',
    },
    'forget-after-sleep': {
      name: 'Step down after sleeping',
      statement: 'A leader whose device has slept for longer than an election timeout steps down.',
      prevents: 'It would otherwise take requests although the others have probably replaced it.',
    },
    'campaign-above-learner': {
      name: 'Overtake a returning node’s term',
      statement: 'A leader that a learner deposes with a higher term starts an election at once.',
      prevents: 'The cluster would otherwise wait for a timeout when a former member returns.',
    },
  },
  reasons: {
    'vote-unsaved': ({ me, term, votedFor }) => ({
      did: `${me} did not save its vote for ${votedFor === me ? 'itself' : votedFor}.`,
      because: `Saving the vote is switched off. After a restart, ${me} can vote again in term ${term}.`,
    }),
    'read-unconfirmed': ({ me, client, index }) => ({
      did: `${me} answered ${client}’s read at once, as of entry ${index}.`,
      because: `Confirming reads is switched off, so ${me} did not check that it still leads.`,
    }),
    'higher-term': ({ me, from, term, ownTerm, was }) => ({
      did: `${me} moved to term ${term} as a follower.`,
      because: `${from}’s message has term ${term}, and ${me} was a ${was} in the older term ${ownTerm}.`,
    }),
    'stale-request': ({ me, from, term, ownTerm }) => ({
      did: `${me} rejected ${from}’s request from an old term.`,
      because: `The request has term ${term}, but ${me} is already in term ${ownTerm}.`,
    }),
    'stale-response': ({ me, from, term, ownTerm }) => ({
      did: `${me} ignored ${from}’s message.`,
      because: `It has term ${term}, but ${me} is already in term ${ownTerm}.`,
    }),
    'election-timeout': ({ me, term, wasCandidate }) => ({
      did: `${me} became a candidate in term ${term}.`,
      because: wasCandidate
        ? `Its timeout expired before it won term ${term - 1} or received a leader’s message.`
        : 'Its election timeout expired without a message from a leader.',
    }),
    'too-few-votes': ({ me, from, term, votes, needed, isGranted }) => ({
      did: `${me} ${isGranted ? `counted ${from}’s vote` : `noted ${from}’s refusal`}, and keeps waiting.`,
      because: `In term ${term}, ${me} has only ${count(votes, needed, 'vote')}`,
    }),
    elected: ({ me, term, votes, needed }) => ({
      did: `${me} became the leader of term ${term}.`,
      because: `${me} has ${count(votes, needed, 'vote')}`,
    }),
    'late-vote': ({ me, from, role }) => ({
      did: `${me} ignored ${from}’s answer.`,
      because: `The election is over for ${me}, which is now a ${role}.`,
    }),
    'already-voted': ({ me, from, term, votedFor }) => ({
      did: refuse({ me, from, isPreVote: false }),
      because: `${me} has already voted for ${votedFor === me ? 'itself' : votedFor} in term ${term}.`,
    }),
    'log-older': (values) => ({ did: refuse(values), because: compareLogs(values) }),
    'log-shorter': (values) => ({ did: refuse(values), because: compareLogs(values) }),
    'log-unchecked': (values) => ({
      did: `${values.me} gave ${values.from} its ${values.isPreVote ? 'pre-vote' : 'vote'}, although that log is behind.`,
      because: `The election restriction is switched off. ${compareLogs(values)}`,
    }),
    'vote-granted': (values) => ({
      did: `${values.me} voted for ${values.from}.`,
      because: `${values.me} has no record of a vote for anyone else in term ${values.term}, and the candidate’s log is up to date. ${compareLogs(values)}`,
    }),
    'leader-followed': ({ me, from, term }) => ({
      did: `${me} follows ${from}.`,
      because: `${from} sent a message that only the leader of term ${term} may send.`,
    }),
    heartbeat: ({ me, from }) => ({
      did: `${me} restarted its election timer.`,
      because: `This heartbeat has no entries. It shows that the leader ${from} is still there.`,
    }),
    'second-leader': ({ me, from, term }) => ({
      did: `${me} ignored ${from}’s message.`,
      because: `${from} claims to lead term ${term}, but ${me} has won that term.`,
    }),
    'entry-missing': ({ me, from, prevLogIndex, ownLastIndex }) => ({
      did: `${me} rejected ${from}’s AppendEntries.`,
      because: `It continues after entry ${prevLogIndex}, but ${me}’s log ${ownLastIndex === 0 ? 'is empty' : `ends at entry ${ownLastIndex}`}.`,
    }),
    'term-mismatch': ({ me, from, prevLogIndex, prevLogTerm, ownTerm }) => ({
      did: `${me} rejected ${from}’s AppendEntries.`,
      because: `${from} says that entry ${prevLogIndex} has term ${prevLogTerm}, but ${me}’s entry ${prevLogIndex} has term ${ownTerm}.`,
    }),
    'mismatch-unchecked': ({ me, from, prevLogIndex, prevLogTerm, ownTerm }) => ({
      did: `${me} accepted ${from}’s AppendEntries, although their logs differ.`,
      because: `The consistency check is switched off. ${from}’s entry ${prevLogIndex} has term ${prevLogTerm}, and ${me}’s has term ${ownTerm}.`,
    }),
    'entries-replaced': ({ me, from, index, term, ownTerm }) => ({
      did: `${me} replaced its entries from ${index} on with ${from}’s.`,
      because: `The leader’s entry ${index} has term ${term}, but ${me}’s had term ${ownTerm}.`,
    }),
    'committed-entry-kept': ({ me, from, index, term, ownTerm }) => ({
      did: `${me} ignored ${from}, whose log contradicts its committed entry ${index}.`,
      because: `That entry has term ${ownTerm}, but the leader’s has term ${term}. Raft cannot repair this: it takes a lost disk, a changed rule or a Byzantine node.`,
    }),
    'entries-stored': ({ me, from, prevLogIndex, prevLogTerm, ownTerm, first, last }) => ({
      did: `${me} stored ${formatEntryRange(first, last)} from ${from}.`,
      because:
        prevLogIndex === 0
          ? 'The message starts at the beginning of the log, so there is no earlier entry to check.'
          : `The message continues after entry ${prevLogIndex} with term ${prevLogTerm}, and ${me}’s entry ${prevLogIndex} ${ownTerm === null ? 'is in its snapshot' : `has term ${ownTerm}`}.`,
    }),
    'entries-known': ({ me, from, last }) => ({
      did: `${me} acknowledged ${from}’s entries, and left its log unchanged.`,
      because: `${me} already has them all, up to entry ${last}.`,
    }),
    'commit-learned': ({ me, from, leaderCommit, index }) => ({
      did: `${me} committed up to entry ${index}.`,
      because: `${from} says that it has committed up to entry ${leaderCommit}${index < leaderCommit ? `, but this message reaches only entry ${index}` : ''}.`,
    }),
    'retry-earlier': ({ me, from, prevLogIndex, nextIndex }) => ({
      did: `${me} goes back to entry ${nextIndex} for ${from}.`,
      because: `${from}’s log did not match at entry ${prevLogIndex}.`,
    }),
    'late-rejection': ({ me, from, prevLogIndex }) => ({
      did: `${me} ignored ${from}’s rejection.`,
      because: `It is about entry ${prevLogIndex}, and ${me} is no longer trying that position.`,
    }),
    'too-few-copies': ({ me, from, index, copies, needed }) => ({
      did: `${me} noted ${from}’s copy of entry ${index}, but can’t commit it yet.`,
      because: `${me} knows of only ${countCopies(copies, needed)}`,
    }),
    committed: ({ me, index, copies, needed }) => ({
      did: `${me} committed up to entry ${index}.`,
      because: `That entry is from ${me}’s own term, and has ${countCopies(copies, needed)}`,
    }),
    'nothing-new': ({ me, from }) => ({
      did: `${me} noted ${from}’s answer, and has nothing to commit because of it.`,
      because: `Everything that ${from} has acknowledged is already committed.`,
    }),
    'not-leader': ({ me, from, role }) => ({
      did: `${me} ignored ${from}’s answer.`,
      because: `Only a leader counts copies, and ${me} is now a ${role}.`,
    }),
    'older-term-entry': ({ me, index, entryTerm, term }) => ({
      did: `${me} did not commit entry ${index}, although a quorum stores it.`,
      because: `The entry is from term ${entryTerm}, and ${me} leads term ${term}.`,
    }),
    'older-term-committed': ({ me, index, entryTerm, term }) => ({
      did: `${me} committed up to entry ${index}.`,
      because: `A quorum stores it. It is from term ${entryTerm} and not ${term}, but the rule against that is switched off.`,
    }),
    'snapshot-accepted': ({ me, from, index, commitIndex }) => ({
      did: `${me} installs ${from}’s snapshot.`,
      because: `It reaches entry ${index}, and ${me} has committed only up to ${commitIndex}.`,
    }),
    'snapshot-stale': ({ me, from, index, commitIndex }) => ({
      did: `${me} did not install ${from}’s snapshot.`,
      because: `It reaches entry ${index}, and ${me} has already committed up to ${commitIndex}.`,
    }),
    'installing-snapshot': ({ me, from }) => ({
      did: `${me} did not accept ${from}’s message.`,
      because: `${me} is still installing a snapshot.`,
    }),
    'not-a-member': ({ me, from }) => ({
      did: `${me} ignored ${from}’s answer.`,
      because: `${from} does not count in ${me}’s current list of members.`,
    }),
    'change-requested': ({ me }) => ({
      did: `${me} handled a request to change the voters.`,
      because: `${me} is the leader, which makes one change at a time.`,
    }),
    removed: ({ me }) => ({
      did: `${me} stepped down.`,
      because: `The new list of voters is committed, and ${me} is not on it.`,
    }),
    'transfer-requested': ({ me, to }) => ({
      did: `${me} handled a request to make ${to} the leader.`,
      because: `${me} is the leader, and only it can hand over.`,
    }),
    'timeout-now': ({ me, from }) => ({
      did: `${me} started an election at once.`,
      because: `${from} is handing the leadership over to ${me}.`,
    }),
    'cannot-campaign': ({ me, from }) => ({
      did: `${me} ignored ${from}’s TimeoutNow.`,
      because: `${me} can’t be a candidate now: it leads already, is installing a snapshot or is not a voter.`,
    }),
    'pre-vote-started': ({ me, term }) => ({
      did: `${me} asked the others whether it could win term ${term + 1}.`,
      because: 'Its election timeout expired without a message from a leader.',
    }),
    'older-term': ({ me, from, term, ownTerm }) => ({
      did: refuse({ me, from, isPreVote: true }),
      because: `${from} is in term ${term}, but ${me} is already in term ${ownTerm}.`,
    }),
    'pre-vote-granted': (values) => ({
      did: `${values.me} gave ${values.from} its pre-vote.`,
      because: `${values.from}’s log is up to date. ${compareLogs(values)}`,
    }),
    'too-few-pre-votes': ({ me, from, votes, needed, isGranted }) => ({
      did: `${me} ${isGranted ? `counted ${from}’s pre-vote` : `noted ${from}’s refusal`}, and keeps waiting.`,
      because: `${me} has only ${count(votes, needed, 'pre-vote')}`,
    }),
    'pre-vote-won': ({ me, term, votes, needed }) => ({
      did: `${me} became a candidate in term ${term + 1}.`,
      because: `${me} has ${count(votes, needed, 'pre-vote')}`,
    }),
    'late-pre-vote': ({ me, from }) => ({
      did: `${me} ignored ${from}’s answer.`,
      because: 'It belongs to a PreVote that is over.',
    }),
    'leader-active': (values) => ({
      did: refuse(values),
      because: values.isLeader
        ? `${values.me} is the leader itself.`
        : `${values.me} has received a message from its leader within the last election timeout.`,
    }),
    'no-quorum': ({ me }) => ({
      did: `${me} stepped down.`,
      because: `No quorum has answered ${me} for a whole election timeout.`,
    }),
    'clock-jumped': ({ me }) => ({
      did: `${me} stepped down.`,
      because: `${me}’s device has slept for long enough that there may be a new leader.`,
    }),
    'learner-ahead': ({ me, from, term }) => ({
      did: `${me} started an election at once.`,
      because: `The learner ${from} returned with term ${term}, which deposed ${me}.`,
    }),
  },
});
