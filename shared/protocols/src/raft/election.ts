import { sendWhenDurable } from '../common/log/index.js';
import {
  addTraceNote,
  type Epoch,
  isRuleDisabled,
  type NodeId,
  type Removal,
  type WriteId,
} from '../core/index.js';
import { getOtherVoters, getQuorumSize, isQuorum, isVoter } from './configuration.js';
import { isAddedAfter, mayBeCandidate } from './extensions/configuration-history.js';
import { adoptTerm, becomeFollower } from './follower.js';
import { becomeLeader } from './leader.js';
import * as logs from './log.js';
import type {
  RequestPreVote,
  RequestPreVoteResponse,
  RequestVote,
  RequestVoteResponse,
  ServerMessage,
} from './messages.js';
import { isRecentlyActive } from './progress.js';
import type { RaftReason } from './rules.js';
import type { CandidateRole, RaftRole, RaftState, VoteResponses } from './state.js';
import {
  electionTimerName,
  explain,
  persistHardState,
  type RaftStepContext,
  resetElectionTimer,
  send,
} from './step.js';

/**
 * Starts a PreVote or an election after a whole election timeout without a message from the leader (section
 * 5.2).
 */
export function onElectionTimeout(step: RaftStepContext, removal?: Removal): void {
  const { state } = step;
  if (state.role.name === 'leader') return;
  // The log is about to be replaced. The timer keeps running even on a non-voter, which the snapshot may make a voter.
  if (state.installing !== null) return resetElectionTimer(step);
  if (!mayBeCandidate(state)) return;
  // The timer keeps running, because the operator can withdraw `removal` without a message.
  if (removal !== undefined && !isAddedAfter(state, removal)) return resetElectionTimer(step);
  noteFailedElection(step, state.role);
  state.leader = null;
  if (state.options.preVote) return startPreVote(step);
  explain(step, {
    code: 'election-timeout',
    term: state.currentTerm + 1,
    wasCandidate: state.role.name === 'candidate',
  });
  startElection(step);
}

function noteFailedElection(step: RaftStepContext, role: RaftRole): void {
  if (role.name !== 'candidate' && role.name !== 'pre-candidate') return;
  const answers = Object.values(role.votes);
  const yes = answers.filter((answer) => answer === 'yes').length;
  const data = { term: step.state.currentTerm, yes, no: answers.length - yes };
  addTraceNote(step, role.name === 'candidate' ? 'election-not-won' : 'pre-vote-not-won', data);
}

/**
 * Starts a PreVote, which checks whether this node could win an election without increasing any term
 * (dissertation 9.6).
 */
function startPreVote(step: RaftStepContext): void {
  const { state } = step;
  resetElectionTimer(step);
  const votes: VoteResponses = { [state.self]: 'yes' };
  state.role = { name: 'pre-candidate', votes };
  const { currentTerm: term, log } = state;
  explain(step, { code: 'pre-vote-started', term });
  for (const node of getOtherVoters(state.configuration, state.self)) {
    send(step, node, { type: 'requestPreVote', term, ...lastLogOf(log) });
  }
  if (hasVoteQuorum(step, votes)) startElection(step);
}

/**
 * Starts an election (section 5.2): increments the term, votes for this node and resets the election timer.
 * Votes are requested once the new term is on disk. Does nothing if incrementing the term would overflow.
 */
function startElection(step: RaftStepContext, leadershipTransfer = false): void {
  const { state } = step;
  resetElectionTimer(step);
  if (state.currentTerm >= Number.MAX_SAFE_INTEGER) return addTraceNote(step, 'no-term-left', {});
  state.currentTerm += 1;
  state.votedFor = state.self;
  state.leader = null;
  const ownVote = persistHardState(step);
  state.role = { name: 'candidate', votes: {}, ownVote };
  const { currentTerm: term, log } = state;
  for (const node of getOtherVoters(state.configuration, state.self)) {
    sendWhenDurable(step, node, { type: 'requestVote', term, ...lastLogOf(log), leadershipTransfer });
  }
}

function lastLogOf(log: logs.Log): Pick<RequestVote, 'lastLogIndex' | 'lastLogTerm'> {
  return { lastLogIndex: logs.lastIndex(log), lastLogTerm: logs.lastTerm(log) };
}

/**
 * Starts an election immediately because the leader is transferring leadership to this node (dissertation
 * 3.10). It skips PreVote, which the other servers would reject while the leader is active.
 */
export function onTimeoutNow(step: RaftStepContext, from: NodeId): RaftReason {
  const { state } = step;
  if (state.role.name === 'leader' || state.installing !== null || !mayBeCandidate(state))
    return { code: 'cannot-campaign' };
  addTraceNote(step, 'timeout-now', { from, term: state.currentTerm });
  startElection(step, true);
  return { code: 'timeout-now' };
}

/**
 * Adopts a higher term (section 5.1). A leader that receives it from a learner then starts an election at once, and is
 * normally elected again before any follower times out. The learner has raised its term in lost elections before an
 * earlier removal, and cannot catch up until the cluster's term is as high.
 */
export function onHigherTerm(step: RaftStepContext, from: NodeId, term: Epoch): RaftReason {
  const { role, configuration } = step.state;
  // During a transfer or without a quorum, the term may be a successor's, whom an election would depose.
  const shouldCampaign =
    role.name === 'leader' &&
    configuration.learners.includes(from) &&
    role.transfer === null &&
    isQuorum(step.state, (node) => isRecentlyActive(step, role, node));
  const adopted = adoptTerm(step, term, from);
  if (!shouldCampaign) return adopted;
  addTraceNote(step, 'learner-ahead', { from, term });
  explain(step, { code: 'learner-ahead', term });
  // As in a transfer, the leader permits the election, so voters with CheckQuorum must not ignore it.
  startElection(step, true);
  return adopted;
}

/** Counts the candidate's own vote once that vote is durable. */
export function onOwnVotePersisted(
  step: RaftStepContext,
  { votes, ownVote }: CandidateRole,
  write: WriteId,
): void {
  if (write < ownVote) return;
  votes[step.state.self] = 'yes';
  if (!hasVoteQuorum(step, votes)) return;
  explain(step, { code: 'elected', ...countVotes(step.state, votes) });
  becomeLeader(step);
}

function countVotes(
  state: RaftState,
  votes: VoteResponses,
): { readonly term: Epoch; readonly votes: number; readonly needed: number | null } {
  const { currentTerm: term, configuration } = state;
  const granted = Object.keys(votes).filter((node) => votes[node] === 'yes' && isVoter(configuration, node));
  return { term, votes: granted.length, needed: getQuorumSize(state) };
}

function hasVoteQuorum(step: RaftStepContext, votes: VoteResponses): boolean {
  return isQuorum(step.state, (node) => votes[node] === 'yes');
}

/** Handles a PreVote request of any term. It does not change this node's term or vote. */
export function onRequestPreVote(step: RaftStepContext, from: NodeId, message: RequestPreVote): RaftReason {
  const { state } = step;
  const decision = decideVote(step, from, message);
  noteVote(step, 'pre-vote', from, message.term + 1, decision);
  const { currentTerm: term } = state;
  const voteGranted = isGranted(decision);
  // Two concurrent pre-candidates would both succeed and then split the vote, so the one with the higher id withdraws.
  if (voteGranted && state.role.name === 'pre-candidate' && from < state.self) becomeFollower(step, null);
  sendWhenDurable(step, from, {
    type: 'requestPreVoteResponse',
    term,
    requestTerm: message.term,
    voteGranted,
  });
  return decision;
}

export function onRequestPreVoteResponse(
  step: RaftStepContext,
  from: NodeId,
  message: RequestPreVoteResponse,
): RaftReason {
  const { role, currentTerm, configuration } = step.state;
  if (role.name !== 'pre-candidate' || message.requestTerm !== currentTerm) return { code: 'late-pre-vote' };
  if (!isVoter(configuration, from)) return { code: 'not-a-member' };
  role.votes[from] = message.voteGranted ? 'yes' : 'no';
  const tally = countVotes(step.state, role.votes);
  if (!hasVoteQuorum(step, role.votes))
    return { code: 'too-few-pre-votes', ...tally, isGranted: message.voteGranted };
  startElection(step);
  return { code: 'pre-vote-won', ...tally };
}

/** Handles a RequestVote RPC (Figure 2). The caller has already brought this node's term up to date. */
export function onRequestVote(step: RaftStepContext, from: NodeId, message: RequestVote): RaftReason {
  const { state } = step;
  const { votedFor, currentTerm: term } = state;
  const decision = decideVote(step, from, message);
  noteVote(step, 'vote', from, term, decision);
  const voteGranted = isGranted(decision);
  if (voteGranted) {
    if (votedFor === null) {
      state.votedFor = from;
      persistHardState(step);
    }
    resetElectionTimer(step);
  }
  sendWhenDurable(step, from, { type: 'requestVoteResponse', term, voteGranted });
  return decision;
}

/**
 * Postpones this candidate's next election if it must refuse a server that has a newer log and is missing from its
 * configuration. That server learns this candidate's terms only from refusals, so it would stay one term behind.
 */
export function deferToUnknownCandidate(step: RaftStepContext, from: NodeId, request: RequestVote): void {
  const { options, role, currentTerm, configuration, log } = step.state;
  if (!options.fastElections || role.name !== 'candidate' || request.term > currentTerm) return;
  if (
    !isVoter(configuration, from) &&
    logs.isOtherLogUpToDate(log, request.lastLogTerm, request.lastLogIndex)
  )
    step.effects.push({
      type: 'setTimer',
      timer: electionTimerName,
      afterMs: 2 * options.electionTimeoutMaxMs,
    });
}

export function onRequestVoteResponse(
  step: RaftStepContext,
  from: NodeId,
  message: RequestVoteResponse,
): RaftReason {
  const { role, configuration } = step.state;
  if (role.name !== 'candidate') return { code: 'late-vote', role: role.name };
  if (!isVoter(configuration, from)) return { code: 'not-a-member' };
  role.votes[from] = message.voteGranted ? 'yes' : 'no';
  const tally = countVotes(step.state, role.votes);
  if (!hasVoteQuorum(step, role.votes))
    return { code: 'too-few-votes', ...tally, isGranted: message.voteGranted };
  becomeLeader(step);
  return { code: 'elected', ...tally };
}

/**
 * Decides whether `candidate` gets a vote or pre-vote. While a leader is active, even a candidate with a higher term is
 * refused, except in a leadership transfer (Raft dissertation, section 4.2.3).
 */
function decideVote(
  step: RaftStepContext,
  candidate: NodeId,
  request: RequestPreVote | RequestVote,
): RaftReason {
  const { currentTerm, votedFor, log, role } = step.state;
  const { term, lastLogTerm, lastLogIndex } = request;
  const isPreVote = request.type === 'requestPreVote';
  if (term < currentTerm) return { code: 'older-term', term, ownTerm: currentTerm };
  if (hasActiveLeader(step) && (isPreVote || !request.leadershipTransfer))
    return { code: 'leader-active', isLeader: role.name === 'leader', isPreVote };
  // Section 5.2: one vote per term, first come, first served.
  if (!isPreVote && votedFor !== null && votedFor !== candidate)
    return { code: 'already-voted', term, votedFor };
  // Section 5.4.1: a log that is as up to date as a quorum's contains every committed entry.
  const last = {
    lastLogTerm,
    lastLogIndex,
    ownLastTerm: logs.lastTerm(log),
    ownLastIndex: logs.lastIndex(log),
  };
  if (logs.isOtherLogUpToDate(log, lastLogTerm, lastLogIndex))
    return isPreVote ? { code: 'pre-vote-granted', ...last } : { code: 'vote-granted', term, ...last };
  if (isRuleDisabled(step.state, 'election-restriction'))
    return { code: 'log-unchecked', ...last, isPreVote };
  return { code: lastLogTerm < last.ownLastTerm ? 'log-older' : 'log-shorter', ...last, isPreVote };
}

function isGranted({ code }: RaftReason): boolean {
  return code === 'vote-granted' || code === 'pre-vote-granted' || code === 'log-unchecked';
}

function hasActiveLeader({ state, now }: RaftStepContext): boolean {
  return state.options.checkQuorum && (state.role.name === 'leader' || now < state.leaderActiveUntil);
}

/**
 * Refuses a higher-term RequestVote while a leader is active (dissertation 4.2.3), and returns null for any other
 * message. Adopting its term would depose that leader, so the request gets no response.
 */
export function refuseDisruptiveCandidate(
  step: RaftStepContext,
  from: NodeId,
  message: ServerMessage,
): RaftReason | null {
  if (message.type !== 'requestVote' || message.term <= step.state.currentTerm) return null;
  const decision = decideVote(step, from, message);
  if (decision.code !== 'leader-active') return null;
  noteVote(step, 'vote', from, message.term, decision);
  return decision;
}

function noteVote(
  step: RaftStepContext,
  kind: 'vote' | 'pre-vote',
  to: NodeId,
  term: number,
  decision: RaftReason,
): void {
  if (isGranted(decision)) addTraceNote(step, `${kind}-granted`, { to, term });
  else addTraceNote(step, `${kind}-refused`, { to, term, reason: decision.code });
}

/**
 * Forgets the leader and becomes a follower after the device has slept, because the leader may have changed
 * meanwhile.
 */
export function forgetLeader(step: RaftStepContext): void {
  const { state } = step;
  state.leaderActiveUntil = 0;
  if (state.role.name !== 'follower') becomeFollower(step, null);
  // The overdue timer would otherwise fire before a leader's heartbeat can arrive.
  resetElectionTimer(step);
}
