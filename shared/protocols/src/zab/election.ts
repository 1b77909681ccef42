import { respondWithRetryToAllPending } from '../common/client/index.js';
import {
  addTraceNote,
  compareIds,
  type DiskContents,
  isRuleDisabled,
  majority,
  mayAdoptPeerCounter,
  type NodeId,
  nextCounterValue,
  nextInt,
} from '../core/index.js';
import { type ElectionCause, electionCauses } from './election-causes.js';
import { becomeFollower } from './follower.js';
import { compareHistories, describeHistories, type EpochAndLastZxid } from './history.js';
import { becomeProspectiveLeader } from './leader.js';
import type { ElectionNotification, Vote } from './messages.js';
import type { ZabReason } from './rules.js';
import { getOwnEpochAndLastZxid, type LookingForLeaderRole } from './state.js';
import {
  betterCandidateTimerName,
  explain,
  prefer,
  resendVoteTimerName,
  send,
  tickTimerName,
  type ZabStepContext,
} from './step.js';
import { formatZxid } from './zxid.js';

/**
 * Maximum number of times that a server doubles its wait before running for leader again. It waits whenever
 * it wins an election but then fails to lead.
 */
const maxBackoffDoublings = 3;

/**
 * Starts a server, which normally looks for a leader. In a new cluster every history is empty and no epoch has been
 * promised, so with `fastElections` each voter acts as if the first voter had already proposed epoch 1.
 */
export function startServer(step: ZabStepContext, { wasLost }: DiskContents): ZabReason {
  const { self, voters, options, epochs } = step.state;
  const [first = self] = voters;
  if (!options.fastElections || epochs.acceptedEpoch > 0 || wasLost)
    return lookForLeader(step, { code: 'started' });
  if (self === first) becomeProspectiveLeader(step, true);
  else becomeFollower(step, first, true);
  return { code: 'first-epoch', leader: first };
}

/** Gives up the current role, enters the looking state and starts a new election round. Returns `cause` if it has. */
export function lookForLeader(step: ZabStepContext, cause: ElectionCause): ZabReason {
  const { state, effects } = step;
  const reason = electionCauses[cause.code];
  // The server cannot report its history until the snapshot is installed.
  if (state.installing !== null) return { code: 'busy-with-snapshot' };
  if (state.role.name === 'leading') {
    respondWithRetryToAllPending(step, state.role);
    if (reason === 'no-quorum' && state.role.phase !== 'broadcast') backOffCandidacy(step);
  }
  if (state.role.name !== 'looking') effects.push({ type: 'cancelTimer', timer: tickTimerName });
  state.leader = null;
  // Servers with different links can choose different leaders, so the attempt after a failed one counts votes.
  const isFirstAttempt =
    state.role.name === 'looking' ? reason === 'started' : state.role.phase === 'broadcast';
  const role = enterRound(step, nextCounterValue(state.round), state.options.fastElections && isFirstAttempt);
  addTraceNote(step, 'looking', { round: state.round, reason });
  castVote(step, role);
  return cause;
}

/**
 * Suspends this server's candidacy, with exponential backoff, after it was elected but failed to lead (for
 * example because of a slow disk). Otherwise the election would keep choosing it.
 */
function backOffCandidacy({ state, now }: ZabStepContext): void {
  const { tickMs, syncLimit } = state.options;
  const { times } = state.candidacyBackoff;
  state.candidacyBackoff = {
    times: Math.min(times + 1, maxBackoffDoublings),
    untilMs: now + tickMs * syncLimit * 2 ** times,
  };
}

/** Enters an election round and discards earlier votes, so that unreachable servers stop counting. */
function enterRound(step: ZabStepContext, round: number, mayEndEarly: boolean): LookingForLeaderRole {
  const { state, now } = step;
  if (state.role.name === 'looking') stopSettling(step, state.role);
  const role: LookingForLeaderRole = {
    name: 'looking',
    vote: null,
    notifications: {},
    isSettling: false,
    mayEndEarly,
    since: now,
  };
  state.round = round;
  state.role = role;
  return role;
}

/** Sends this server's vote to all connected voters and schedules a retransmission. */
function broadcastVote(step: ZabStepContext, role: LookingForLeaderRole): void {
  const { state, effects } = step;
  for (const node of state.connectedVoters) sendVote(step, role, node);
  const { tickMs } = state.options;
  effects.push({
    type: 'setTimer',
    timer: resendVoteTimerName,
    afterMs: nextInt(state.random, tickMs, 2 * tickMs),
  });
}

function sendVote(step: ZabStepContext, { vote, notifications }: LookingForLeaderRole, to: NodeId): void {
  const { round } = step.state;
  const history = getOwnEpochAndLastZxid(step.state);
  const acked = notifications[to] !== undefined;
  send(step, to, { type: 'notification', round, state: 'looking', history, vote, acked });
}

/** Resends the vote, or starts a new round if the vote has gone too long without producing a leader. */
export function onVoteTimeout(step: ZabStepContext, role: LookingForLeaderRole): void {
  const { state, now } = step;
  const { tickMs, syncLimit } = state.options;
  const limitMs = tickMs * syncLimit * (role.vote?.leader === state.self ? 2 : 1);
  if (role.vote !== null && now - role.since > limitMs)
    explain(step, lookForLeader(step, { code: 'round-expired', node: role.vote.leader }));
  else castVote(step, role);
}

/**
 * Updates this server's vote, broadcasts it, and checks whether this server has won. In a one-server cluster,
 * it wins immediately.
 */
function castVote(step: ZabStepContext, role: LookingForLeaderRole): void {
  explain(step, updateVote(step, role));
  broadcastVote(step, role);
  explain(step, countVotes(step, role));
}

/** Sends a newly connected voter this server's vote, or announces that this server is leading. */
export function onVoterUp(step: ZabStepContext, voter: NodeId): void {
  const { role } = step.state;
  if (role.name === 'looking') sendVote(step, role, voter);
  if (role.name === 'leading') announceLeadership(step, voter);
}

export function onVoterDown(step: ZabStepContext, role: LookingForLeaderRole, voter: NodeId): void {
  delete role.notifications[voter];
  if (role.vote?.leader === voter)
    explain(step, lookForLeader(step, { code: 'candidate-gone', node: voter }));
  else explain(step, countVotes(step, role));
}

/** Ends the election and starts ZAB's discovery phase, as either the prospective leader or a follower. */
function endElection(step: ZabStepContext, role: LookingForLeaderRole, leader: NodeId): void {
  const { state, effects } = step;
  effects.push({ type: 'cancelTimer', timer: resendVoteTimerName });
  stopSettling(step, role);
  if (leader !== state.self) return becomeFollower(step, leader);
  becomeProspectiveLeader(step);
  for (const node of Object.keys(role.notifications)) announceLeadership(step, node);
}

export function onNotification(step: ZabStepContext, from: NodeId, message: ElectionNotification): ZabReason {
  const { state } = step;
  const { role, round: ownRound } = state;
  const { round } = message;
  if (!mayAdoptPeerCounter(state, round, ownRound))
    return { code: 'counter-too-high', counter: round, own: ownRound };
  if (role.name === 'leading') {
    if (message.state !== 'looking') return { code: 'election-over', leader: state.self };
    state.round = Math.max(ownRound, round);
    announceLeadership(step, from);
    return { code: 'leadership-announced' };
  }
  if (role.name === 'following') {
    // The leader has stepped down only if it is looking in a newer round. Older notifications may be delayed.
    if (from !== role.to || message.state !== 'looking' || round <= ownRound)
      return { code: 'election-over', leader: role.to };
    const reason = lookForLeader(step, { code: 'leader-looking', round, ownRound });
    if (state.role.name === 'looking') explain(step, receiveVote(step, state.role, from, message));
    return reason;
  }
  // Ignore delayed messages from a disconnected server. On reconnecting, it gets this server's vote and
  // responds.
  if (!state.connectedVoters.includes(from)) return { code: 'sender-disconnected' };
  if (round < ownRound) {
    sendVote(step, role, from);
    return { code: 'older-round', round, ownRound };
  }
  if (message.state === 'looking') return receiveVote(step, role, from, message);
  // Follow the announced leader directly. It tracks its own quorum, and announces itself only to servers that
  // can reach it.
  state.round = round;
  endElection(step, role, from);
  return { code: 'leader-found' };
}

/** Announces this server's leadership to a server that is looking for a leader. */
function announceLeadership(step: ZabStepContext, to: NodeId): void {
  const { state } = step;
  const { round } = state;
  const history = getOwnEpochAndLastZxid(state);
  const vote = { leader: state.self, ...history };
  send(step, to, { type: 'notification', round, state: 'leading', history, vote, acked: true });
}

function receiveVote(
  step: ZabStepContext,
  before: LookingForLeaderRole,
  from: NodeId,
  message: ElectionNotification,
): ZabReason {
  const { round, history, vote, acked } = message;
  const isNewRound = round > step.state.round;
  const role = isNewRound ? enterRound(step, round, before.mayEndEarly) : before;
  const known = role.notifications[from];
  // Keep the best vote seen from this sender in the round, because an older notification may arrive late.
  role.notifications[from] = {
    history,
    vote: isBetter(step, vote, known?.vote ?? null) ? vote : (known?.vote ?? null),
    acked: acked || known?.acked === true,
  };
  if (role.vote?.leader === from) role.since = step.now;
  const voted = updateVote(step, role);
  if (voted !== null || isNewRound) broadcastVote(step, role);
  else if (known === undefined) sendVote(step, role, from);
  const winner = role.mayEndEarly ? predictWinner(step, role) : null;
  if (winner === null) return prefer(step, countVotes(step, role), voted) ?? explainUnchangedVote(role);
  explain(step, voted);
  if (winner.leader !== role.vote?.leader) explain(step, noteVote(step, winner));
  endElection(step, role, winner.leader);
  return { code: 'winner-predicted', ...describeVote(winner) };
}

function explainUnchangedVote({ vote }: LookingForLeaderRole): ZabReason {
  return vote === null ? { code: 'no-candidate' } : { code: 'vote-kept', ...describeVote(vote) };
}

function describeVote({ leader, epoch, zxid }: Vote) {
  return { node: leader, epoch, zxid: formatZxid(zxid) };
}

/** Returns the best candidate once all connected voters have reported their histories and form a quorum. */
function predictWinner(step: ZabStepContext, { notifications }: LookingForLeaderRole): Vote | null {
  const { self, voters, connectedVoters } = step.state;
  if (connectedVoters.length + 1 < majority(voters.length)) return null;
  let best: Vote = { leader: self, ...getOwnEpochAndLastZxid(step.state) };
  for (const leader of connectedVoters) {
    const history = notifications[leader]?.history;
    if (history === undefined) return null;
    if (isBetter(step, { leader, ...history }, best)) best = { leader, ...history };
  }
  return best;
}

/** Reconsiders the vote once this server's history is durable, which allows it to become a candidate. */
export function onOwnHistoryDurable(step: ZabStepContext, role: LookingForLeaderRole): void {
  const voted = updateVote(step, role);
  if (voted !== null) broadcastVote(step, role);
  explain(step, voted);
  explain(step, countVotes(step, role));
}

/** Compares two candidates by their histories. The result is positive if `a` is preferred. */
function compareCandidates({ state }: ZabStepContext, a: EpochAndLastZxid, b: EpochAndLastZxid): number {
  return isRuleDisabled(state, 'most-recent-history') ? 0 : compareHistories(a, b);
}

/**
 * Returns whether vote `a` beats `b`. The newer history wins, then the higher id, and any vote beats null.
 */
function isBetter(step: ZabStepContext, a: Vote | null, b: Vote | null): boolean {
  if (a === null || b === null) return a !== null;
  return (compareCandidates(step, a, b) || compareIds(a.leader, b.leader)) > 0;
}

/**
 * Switches this server's vote to the best known candidate, and returns null if the vote is unchanged. The server
 * is itself a candidate once it has two-way contact with a majority whose histories are no newer than its
 * own.
 */
function updateVote(step: ZabStepContext, role: LookingForLeaderRole): ZabReason | null {
  const { state, now } = step;
  const { self, voters, durability, candidacyBackoff } = state;
  const own = { leader: self, ...getOwnEpochAndLastZxid(state) };
  const reached = Object.entries(role.notifications).filter(([, { acked }]) => acked);
  const behind = reached.filter(([, { history }]) => compareCandidates(step, history, own) <= 0);
  // A leader must write before it requests promises, so a server with pending writes leaves the candidacy to
  // others.
  const isWritten = durability.durableWrite === durability.lastWrite;
  const candidates = reached.flatMap(([node, { vote }]) => (vote?.leader === node ? [vote] : []));
  const mayBeCandidate = isWritten && now >= candidacyBackoff.untilMs;
  if (mayBeCandidate && behind.length + 1 >= majority(voters.length)) candidates.push(own);
  const before = role.vote;
  for (const vote of candidates)
    if (compareCandidates(step, vote, own) >= 0 && isBetter(step, vote, role.vote)) role.vote = vote;
  if (role.vote === null || role.vote === before) return null;
  role.since = step.now;
  return noteVote(step, role.vote);
}

function noteVote(step: ZabStepContext, vote: Vote): ZabReason {
  const { state } = step;
  const { node, epoch, zxid } = describeVote(vote);
  if (node !== state.self) addTraceNote(step, 'votes-for', { to: node, round: state.round, epoch, zxid });
  const histories = { node, ...describeHistories(vote, getOwnEpochAndLastZxid(state)) };
  if (isRuleDisabled(state, 'most-recent-history')) return { code: 'vote-unchecked', ...histories };
  return node === state.self ? { code: 'voted-for-self', epoch, zxid } : { code: 'voted', ...histories };
}

/**
 * Becomes leader once a quorum votes for this server. Unless all connected voters agree, it first waits one
 * tick for a better candidate. Returns null if this server is not a candidate.
 */
function countVotes(step: ZabStepContext, role: LookingForLeaderRole): ZabReason | null {
  const { state, effects } = step;
  const { self, connectedVoters, options } = state;
  const tally = tallyVotes(step, role);
  if (role.vote?.leader !== self || tally.count < tally.needed) {
    stopSettling(step, role);
    return role.vote?.leader === self ? { code: 'too-few-votes', ...tally } : null;
  }
  if (tally.count > connectedVoters.length) return winElection(step, role);
  if (!role.isSettling)
    effects.push({ type: 'setTimer', timer: betterCandidateTimerName, afterMs: options.tickMs });
  role.isSettling = true;
  return { code: 'awaiting-better-candidate', ...tally };
}

function tallyVotes({ state: { self, voters } }: ZabStepContext, role: LookingForLeaderRole) {
  const votes = [role, ...Object.values(role.notifications)].filter(({ vote }) => vote?.leader === self);
  return { count: votes.length, needed: majority(voters.length) };
}

/** Ends the election of a candidate that has a quorum's votes. */
export function winElection(step: ZabStepContext, role: LookingForLeaderRole): ZabReason {
  endElection(step, role, step.state.self);
  return { code: 'elected', ...tallyVotes(step, role) };
}

function stopSettling({ effects }: ZabStepContext, role: LookingForLeaderRole): void {
  if (role.isSettling) effects.push({ type: 'cancelTimer', timer: betterCandidateTimerName });
  role.isSettling = false;
}
