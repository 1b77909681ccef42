import { sendWhenDurable } from '../common/log/index.js';
import {
  addTraceNote,
  type Epoch,
  isRuleDisabled,
  type NodeId,
  type Removal,
  type WriteId,
} from '../core/index.js';
import { getOtherVoters, isQuorum, isVoter } from './configuration.js';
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
import type { CandidateRole, RaftRole, VoteResponses } from './state.js';
import {
  electionTimerName,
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
  if (state.options.preVote) startPreVote(step);
  else startElection(step);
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
export function onTimeoutNow(step: RaftStepContext, from: NodeId): void {
  const { state } = step;
  if (state.role.name === 'leader' || state.installing !== null || !mayBeCandidate(state)) return;
  addTraceNote(step, 'timeout-now', { from, term: state.currentTerm });
  startElection(step, true);
}

/**
 * Adopts a higher term (section 5.1). A leader that receives it from a learner then starts an election at once, and is
 * normally elected again before any follower times out. The learner has raised its term in lost elections before an
 * earlier removal, and cannot catch up until the cluster's term is as high.
 */
export function onHigherTerm(step: RaftStepContext, from: NodeId, term: Epoch): void {
  const { role, configuration } = step.state;
  // During a transfer or without a quorum, the term may be a successor's, whom an election would depose.
  const shouldCampaign =
    role.name === 'leader' &&
    configuration.learners.includes(from) &&
    role.transfer === null &&
    isQuorum(configuration, (node) => isRecentlyActive(step, role, node));
  adoptTerm(step, term, from);
  if (!shouldCampaign) return;
  addTraceNote(step, 'learner-ahead', { from, term });
  // As in a transfer, the leader permits the election, so voters with CheckQuorum must not ignore it.
  startElection(step, true);
}

/** Counts the candidate's own vote once that vote is durable. */
export function onOwnVotePersisted(
  step: RaftStepContext,
  { votes, ownVote }: CandidateRole,
  write: WriteId,
): void {
  if (write < ownVote) return;
  votes[step.state.self] = 'yes';
  if (hasVoteQuorum(step, votes)) becomeLeader(step);
}

function hasVoteQuorum(step: RaftStepContext, votes: VoteResponses): boolean {
  return isQuorum(step.state.configuration, (node) => votes[node] === 'yes');
}

/** Handles a PreVote request of any term. It does not change this node's term or vote. */
export function onRequestPreVote(step: RaftStepContext, from: NodeId, message: RequestPreVote): void {
  const { state } = step;
  const refusal = voteRejectionReason(step, from, message);
  noteVote(step, 'pre-vote', from, message.term + 1, refusal);
  const { currentTerm: term } = state;
  const voteGranted = refusal === null;
  // Two concurrent pre-candidates would both succeed and then split the vote, so the one with the higher id withdraws.
  if (voteGranted && state.role.name === 'pre-candidate' && from < state.self) becomeFollower(step, null);
  sendWhenDurable(step, from, {
    type: 'requestPreVoteResponse',
    term,
    requestTerm: message.term,
    voteGranted,
  });
}

export function onRequestPreVoteResponse(
  step: RaftStepContext,
  from: NodeId,
  message: RequestPreVoteResponse,
): void {
  const { role, currentTerm } = step.state;
  if (role.name !== 'pre-candidate' || message.requestTerm !== currentTerm) return;
  if (!isVoter(step.state.configuration, from)) return;
  role.votes[from] = message.voteGranted ? 'yes' : 'no';
  if (hasVoteQuorum(step, role.votes)) startElection(step);
}

/** Handles a RequestVote RPC (Figure 2). The caller has already brought this node's term up to date. */
export function onRequestVote(step: RaftStepContext, from: NodeId, message: RequestVote): void {
  const { state } = step;
  const { votedFor, currentTerm: term } = state;
  const refusal = voteRejectionReason(step, from, message);
  noteVote(step, 'vote', from, term, refusal);
  if (refusal === null) {
    if (votedFor === null) {
      state.votedFor = from;
      persistHardState(step);
    }
    resetElectionTimer(step);
  }
  sendWhenDurable(step, from, { type: 'requestVoteResponse', term, voteGranted: refusal === null });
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
): void {
  const { role } = step.state;
  if (role.name !== 'candidate' || !isVoter(step.state.configuration, from)) return;
  role.votes[from] = message.voteGranted ? 'yes' : 'no';
  if (hasVoteQuorum(step, role.votes)) becomeLeader(step);
}

type VoteRejection = 'older-term' | 'already-voted' | 'leader-active' | 'log-older' | 'log-shorter';

/**
 * Returns the reason to refuse `candidate` a vote or pre-vote, or null to grant it. While a leader is active,
 * even a candidate with a higher term is refused, except in a leadership transfer (Raft dissertation, section
 * 4.2.3).
 */
function voteRejectionReason(
  step: RaftStepContext,
  candidate: NodeId,
  request: RequestPreVote | RequestVote,
): VoteRejection | null {
  const { currentTerm, votedFor, log } = step.state;
  const { term, lastLogTerm, lastLogIndex } = request;
  if (term < currentTerm) return 'older-term';
  const isVote = request.type === 'requestVote';
  if (hasActiveLeader(step) && !(isVote && request.leadershipTransfer)) return 'leader-active';
  // Section 5.2: one vote per term, first come, first served.
  if (isVote && votedFor !== null && votedFor !== candidate) return 'already-voted';
  if (isRuleDisabled(step.state, 'election-restriction')) return null;
  // Section 5.4.1: a log that is as up to date as a quorum's contains every committed entry.
  if (logs.isOtherLogUpToDate(log, lastLogTerm, lastLogIndex)) return null;
  return lastLogTerm < logs.lastTerm(log) ? 'log-older' : 'log-shorter';
}

function hasActiveLeader({ state, now }: RaftStepContext): boolean {
  return state.options.checkQuorum && (state.role.name === 'leader' || now < state.leaderActiveUntil);
}

/**
 * Returns whether a higher-term RequestVote must be ignored because a leader is active (dissertation 4.2.3).
 * Adopting its term would depose that leader, so the request gets no response.
 */
export function isDisruptiveVoteRequest(
  step: RaftStepContext,
  from: NodeId,
  message: ServerMessage,
): boolean {
  if (message.type !== 'requestVote' || message.term <= step.state.currentTerm) return false;
  const isRefused = voteRejectionReason(step, from, message) === 'leader-active';
  if (isRefused) noteVote(step, 'vote', from, message.term, 'leader-active');
  return isRefused;
}

function noteVote(
  step: RaftStepContext,
  kind: 'vote' | 'pre-vote',
  to: NodeId,
  term: number,
  refusal: VoteRejection | null,
): void {
  if (refusal === null) addTraceNote(step, `${kind}-granted`, { to, term });
  else addTraceNote(step, `${kind}-refused`, { to, term, reason: refusal });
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
