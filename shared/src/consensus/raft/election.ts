import { type NodeId, note, type WriteId } from '../../core/index.js';
import { isGuardedFrom, noGuard, promise, waitOutLease } from '../log/index.js';
import { isQuorum, isVoter, otherVoters } from './configuration.js';
import { mayBeCandidate } from './configuration-history.js';
import { becomeFollower } from './follower.js';
import { becomeLeader } from './leader.js';
import * as logs from './log.js';
import type {
  RequestPreVote,
  RequestPreVoteResponse,
  RequestVote,
  RequestVoteResponse,
  ServerMessage,
} from './messages.js';
import type { CandidateRole, Role, Votes } from './state.js';
import { persistHardState, resetElectionTimer, type Step, send } from './step.js';

/** Section 5.2: no word of a leader for a whole election timeout. */
export function onElectionTimeout(step: Step): void {
  const { state } = step;
  if (state.role.name === 'leader') return;
  // The log is about to be replaced. The timer keeps running even on a non-voter, which the snapshot may make a voter.
  if (state.installing !== null) return resetElectionTimer(step);
  if (!mayBeCandidate(state)) return;
  if (refusesItself(step)) return resetElectionTimer(step);
  noteFailed(step, state.role);
  state.leader = null;
  if (state.options.preVote) startPreVote(step);
  else startElection(step);
}

function noteFailed(step: Step, role: Role): void {
  if (role.name !== 'candidate' && role.name !== 'pre-candidate') return;
  const answers = Object.values(role.votes);
  const yes = answers.filter((answer) => answer === 'yes').length;
  const data = { term: step.state.currentTerm, yes, no: answers.length - yes };
  note(step, role.name === 'candidate' ? 'election-not-won' : 'pre-vote-not-won', data);
}

/** Dissertation 9.6: asks whether an election could be won, and disturbs nobody by it. */
function startPreVote(step: Step): void {
  const { state } = step;
  resetElectionTimer(step);
  const votes: Votes = { [state.self]: 'yes' };
  state.role = { name: 'pre-candidate', votes };
  const { currentTerm: term, log } = state;
  for (const node of otherVoters(state.configuration, state.self)) {
    send(step, node, { type: 'requestPreVote', term, ...lastLogOf(log) });
  }
  if (wins(step, votes)) startElection(step);
}

/**
 * Section 5.2: raises the term, votes for itself, resets its election timer and asks the others; all durable before anybody
 * hears of it. Behind the last exact number there is no term, and nobody would read one: no honest server comes there, but
 * one that lies can take all others along.
 */
function startElection(step: Step, leadershipTransfer = false): void {
  const { state } = step;
  resetElectionTimer(step);
  if (state.currentTerm >= Number.MAX_SAFE_INTEGER) return note(step, 'no-term-left', {});
  state.currentTerm += 1;
  state.votedFor = state.self;
  state.leader = null;
  const ownVote = persistHardState(step);
  state.role = { name: 'candidate', votes: {}, ownVote };
  const { currentTerm: term, log } = state;
  for (const node of otherVoters(state.configuration, state.self)) {
    promise(step, node, { type: 'requestVote', term, ...lastLogOf(log), leadershipTransfer });
  }
}

function lastLogOf(log: logs.Log): Pick<RequestVote, 'lastLogIndex' | 'lastLogTerm'> {
  return { lastLogIndex: logs.lastIndex(log), lastLogTerm: logs.lastTerm(log) };
}

/**
 * Dissertation 3.10: the leader has brought this server up to date and wants it to lead. No pre-vote: others hear the leader
 * still, and would refuse.
 */
export function onTimeoutNow(step: Step, from: NodeId): void {
  const { state } = step;
  if (state.role.name === 'leader' || state.installing !== null || !mayBeCandidate(state)) return;
  note(step, 'timeout-now', { from, term: state.currentTerm });
  startElection(step, true);
}

/** The candidate's own vote counts when it is durable, like everybody's. */
export function onOwnVote(step: Step, { votes, ownVote }: CandidateRole, write: WriteId): void {
  if (write < ownVote) return;
  votes[step.state.self] = 'yes';
  if (wins(step, votes)) becomeLeader(step);
}

function wins(step: Step, votes: Votes): boolean {
  return isQuorum(step.state.configuration, (node) => votes[node] === 'yes');
}

/** Answers whatever its sender's term: this node's own term and vote are not touched. */
export function onRequestPreVote(step: Step, from: NodeId, message: RequestPreVote): void {
  const { state } = step;
  const refusal = refusalOf(step, from, message);
  noteVote(step, 'pre-vote', from, message.term + 1, refusal);
  const { currentTerm: term } = state;
  const voteGranted = refusal === null;
  promise(step, from, { type: 'requestPreVoteResponse', term, requestTerm: message.term, voteGranted });
}

export function onRequestPreVoteResponse(step: Step, from: NodeId, message: RequestPreVoteResponse): void {
  const { role, currentTerm } = step.state;
  if (role.name !== 'pre-candidate' || message.requestTerm !== currentTerm) return;
  if (!isVoter(step.state.configuration, from)) return;
  role.votes[from] = message.voteGranted ? 'yes' : 'no';
  if (wins(step, role.votes)) startElection(step);
}

/** RequestVote, receiver's side (Figure 2); its term is this node's by now. */
export function onRequestVote(step: Step, from: NodeId, message: RequestVote): void {
  const { state } = step;
  const { votedFor, currentTerm: term } = state;
  const refusal = refusalOf(step, from, message);
  noteVote(step, 'vote', from, term, refusal);
  if (refusal === null) {
    if (votedFor === null) {
      state.votedFor = from;
      persistHardState(step);
    }
    resetElectionTimer(step);
  }
  promise(step, from, { type: 'requestVoteResponse', term, voteGranted: refusal === null });
}

export function onRequestVoteResponse(step: Step, from: NodeId, message: RequestVoteResponse): void {
  const { role } = step.state;
  if (role.name !== 'candidate' || !isVoter(step.state.configuration, from)) return;
  role.votes[from] = message.voteGranted ? 'yes' : 'no';
  if (wins(step, role.votes)) becomeLeader(step);
}

type Refusal = 'older-term' | 'already-voted' | 'leader-heard' | 'log-older' | 'log-shorter';

/**
 * Why this server may not help `candidate` to lead now, or null when it may: the one place that says so, for pre-votes, for
 * votes and for its own elections. A leader that was heard comes first, whatever the terms are (dissertation 4.2.3): its
 * lease rests on that. Only an election that the leader itself asked for is free of it.
 */
function refusalOf(step: Step, candidate: NodeId, request: RequestPreVote | RequestVote): Refusal | null {
  const { currentTerm, votedFor, log } = step.state;
  const { term, lastLogTerm, lastLogIndex } = request;
  if (term < currentTerm) return 'older-term';
  const isVote = request.type === 'requestVote';
  if (hearsLeader(step, candidate) && !(isVote && request.leadershipTransfer)) return 'leader-heard';
  // 5.2: one vote in a term, first come, first served.
  if (isVote && votedFor !== null && votedFor !== candidate) return 'already-voted';
  // 5.4.1: whoever is up to date with a quorum has everything that was committed.
  if (logs.isUpToDate(log, lastLogTerm, lastLogIndex)) return null;
  return lastLogTerm < logs.lastTerm(log) ? 'log-older' : 'log-shorter';
}

function hearsLeader({ state, now }: Step, candidate: NodeId): boolean {
  return (
    state.options.checkQuorum && (state.role.name === 'leader' || isGuardedFrom(candidate, state.guard, now))
  );
}

/**
 * With leases, a promise to the leader binds this server's own election as well. Its timer never runs out before the promise
 * does, but somebody can fire it by hand in a paused lab. Without leases that only shows how the others refuse.
 */
function refusesItself(step: Step): boolean {
  const { options, self, currentTerm: term, log } = step.state;
  if (!options.leaseReads) return false;
  const refusal = refusalOf(step, self, { type: 'requestPreVote', term, ...lastLogOf(log) });
  if (refusal !== null) noteVote(step, 'pre-vote', self, term + 1, refusal);
  return refusal !== null;
}

/**
 * Dissertation 4.2.3: the term of a candidate that is refused because a leader is heard is not taken over either, for it
 * would depose that leader. Such a request is not answered.
 */
export function isDisruptive(step: Step, from: NodeId, message: ServerMessage): boolean {
  if (message.type !== 'requestVote' || message.term <= step.state.currentTerm) return false;
  const isRefused = refusalOf(step, from, message) === 'leader-heard';
  if (isRefused) noteVote(step, 'vote', from, message.term, 'leader-heard');
  return isRefused;
}

function noteVote(
  step: Step,
  kind: 'vote' | 'pre-vote',
  to: NodeId,
  term: number,
  refusal: Refusal | null,
): void {
  if (refusal === null) note(step, `${kind}-granted`, { to, term });
  else note(step, `${kind}-refused`, { to, term, reason: refusal });
}

/** The node slept: the leader that it had heard may have been replaced. Only a lease is waited out. */
export function forgetLeader(step: Step): void {
  const { state, now } = step;
  state.guard = noGuard;
  waitOutLease(state, now, null);
  if (state.role.name !== 'follower') becomeFollower(step, null);
  else resetElectionTimer(step);
}
