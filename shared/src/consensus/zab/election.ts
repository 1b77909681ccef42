import {
  admitJump,
  compareIds,
  majority,
  type NodeId,
  nextCounter,
  nextInt,
  note,
} from '../../core/index.js';
import { answerAllRetry } from '../client/index.js';
import { follow } from './follower.js';
import { compareHistories } from './history.js';
import { lead } from './leader.js';
import type { Notification, Vote } from './messages.js';
import { type LookingRole, type LookReason, ownHistory } from './state.js';
import { type Step, send, settleTimer, tickTimer, voteTimer } from './step.js';
import { zxidText } from './zxid.js';

/** The time for which a server that was elected in vain makes way for others doubles up to so many times. */
const doublingsMax = 3;

/** Begins a round of the election. Whatever this server was it is no more. */
export function lookForLeader(step: Step, reason: LookReason): void {
  const { state, effects } = step;
  // The store is about to be replaced: until it stands nobody could say what this server holds.
  if (state.installing !== null) return;
  if (state.role.name === 'leading') {
    answerAllRetry(step, state.role);
    if (reason === 'no-quorum' && state.role.phase !== 'broadcast') makeWay(step);
  }
  if (state.role.name !== 'looking') effects.push({ type: 'cancelTimer', timer: tickTimer });
  state.leader = null;
  const role = enterRound(step, nextCounter(state.round));
  note(step, 'looking', { round: state.round, reason });
  castVote(step, role);
}

/**
 * The election has chosen a server that can't lead, as when its disk is slow, or that of one which it needs. It would choose the same again: so
 * that server lets others stand first, and for longer each time.
 */
function makeWay({ state, now }: Step): void {
  const { tickMs, syncLimit } = state.options;
  const { times } = state.inVain;
  state.inVain = { times: Math.min(times + 1, doublingsMax), untilMs: now + tickMs * syncLimit * 2 ** times };
}

/** What was said in earlier rounds is void: a server that can't be reached any more would else count for ever. */
function enterRound(step: Step, round: number): LookingRole {
  const { state, now } = step;
  if (state.role.name === 'looking') stopSettling(step, state.role);
  const role: LookingRole = { name: 'looking', vote: null, heard: {}, isSettling: false, since: now };
  state.round = round;
  state.role = role;
  return role;
}

/** Tells its vote to all that it has a link to, and again after a while: it may be lost. */
function tellAll(step: Step, role: LookingRole): void {
  const { state, effects } = step;
  for (const node of state.linked) tell(step, role, node);
  const { tickMs } = state.options;
  effects.push({ type: 'setTimer', timer: voteTimer, afterMs: nextInt(state.random, tickMs, 2 * tickMs) });
}

function tell(step: Step, { vote, heard }: LookingRole, to: NodeId): void {
  const { round } = step.state;
  const history = ownHistory(step.state);
  const hears = heard[to] !== undefined;
  send(step, to, { type: 'notification', round, state: 'looking', history, vote, hears });
}

/** Says the vote again. A vote that has come to nothing for long was cast by what is so no more: a new round begins. */
export function onVoteTimeout(step: Step, role: LookingRole): void {
  const { state, now } = step;
  const { tickMs, syncLimit } = state.options;
  const limitMs = tickMs * syncLimit * (role.vote?.leader === state.self ? 2 : 1);
  if (role.vote !== null && now - role.since > limitMs) return lookForLeader(step, 'candidate-gone');
  castVote(step, role);
}

/** A voter alone is a majority, and leads without being told anything. */
function castVote(step: Step, role: LookingRole): void {
  updateVote(step, role);
  tellAll(step, role);
  countVotes(step, role);
}

/** A server that has just come has heard nobody yet. */
export function onVoterUp(step: Step, voter: NodeId): void {
  const { role, round } = step.state;
  if (role.name === 'looking') tell(step, role, voter);
  if (role.name === 'leading') declare(step, voter, round);
}

export function onVoterDown(step: Step, role: LookingRole, voter: NodeId): void {
  delete role.heard[voter];
  if (role.vote?.leader === voter) lookForLeader(step, 'candidate-gone');
  else countVotes(step, role);
}

/** The election is over here. Nobody leads before a quorum has followed (phases 1 and 2). */
export function endElection(step: Step, role: LookingRole, leader: NodeId): void {
  const { state, effects } = step;
  effects.push({ type: 'cancelTimer', timer: voteTimer });
  stopSettling(step, role);
  if (leader !== state.self) return follow(step, leader);
  lead(step);
  for (const node of Object.keys(role.heard)) declare(step, node, state.round);
}

export function onNotification(step: Step, from: NodeId, message: Notification): void {
  const { state } = step;
  const { role } = state;
  if (state.voters.includes(from) && !admitJump(state, message.round, state.round)) return;
  if (role.name === 'leading') {
    if (message.state !== 'looking') return;
    // An observer's rounds are its own.
    if (state.voters.includes(from)) state.round = Math.max(state.round, message.round);
    return declare(step, from, message.round);
  }
  if (role.name === 'following') {
    // A leader that looks for another leads no more. An older notification may have come late.
    if (from !== role.to || message.state !== 'looking' || message.round <= state.round) return;
    lookForLeader(step, 'leader-looks');
    if (state.role.name === 'looking') takeVote(step, state.role, from, message);
    return;
  }
  // What comes late from a server that has gone would count as its word. One that has just come is told, and answers.
  if (!state.linked.includes(from)) return;
  if (message.round < state.round) return tell(step, role, from);
  if (message.state === 'looking') return takeVote(step, role, from, message);
  // Whoever leads knows itself whether a majority follows, and says so only to servers that it hears.
  state.round = message.round;
  endElection(step, role, from);
}

/** A server that looks for a leader may join this one at any time. It is told in its own round, since it takes no word of an earlier one. */
function declare(step: Step, to: NodeId, askedIn: number): void {
  const { state } = step;
  const round = Math.max(state.round, askedIn);
  const history = ownHistory(state);
  const vote = { leader: state.self, ...history };
  send(step, to, { type: 'notification', round, state: 'leading', history, vote, hears: true });
}

function takeVote(step: Step, before: LookingRole, from: NodeId, message: Notification): void {
  const { round, history, vote, hears } = message;
  const isNewRound = round > step.state.round;
  const role = isNewRound ? enterRound(step, round) : before;
  const known = role.heard[from];
  // Within a round nobody takes back what it has said: an older notification may come late.
  role.heard[from] = {
    history,
    vote: isBetter(vote, known?.vote ?? null) ? vote : (known?.vote ?? null),
    hears: hears || known?.hears === true,
  };
  if (role.vote?.leader === from) role.since = step.now;
  if (updateVote(step, role) || isNewRound) tellAll(step, role);
  else if (known === undefined) tell(step, role, from);
  countVotes(step, role);
}

/** What this server holds has reached its disk: now it may stand for election. */
export function onOwnHistoryWritten(step: Step, role: LookingRole): void {
  if (updateVote(step, role)) tellAll(step, role);
  countVotes(step, role);
}

/** Of two with equal histories that with the higher id; anybody rather than nobody. */
function isBetter(a: Vote | null, b: Vote | null): boolean {
  if (a === null || b === null) return a !== null;
  return (compareHistories(a, b) || compareIds(a.leader, b.leader)) > 0;
}

/**
 * A server stands for election, by voting for itself, once words pass both ways between it and a majority that knows no more. It gets the
 * votes of those. So wherever a majority has all links among itself somebody stands, and the best of all who stand gets a majority's votes.
 * A vote only ever gets better within a round, so that the exchange of votes ends. Answers whether it has.
 */
function updateVote(step: Step, role: LookingRole): boolean {
  const { state, now } = step;
  const { self, voters, durability, inVain } = state;
  const own = { leader: self, ...ownHistory(state) };
  const reached = Object.entries(role.heard).filter(([, { hears }]) => hears);
  const behind = reached.filter(([, { history }]) => compareHistories(history, own) <= 0);
  // A leader writes before it asks for promises: a server whose disk hangs makes way for another.
  const isWritten = durability.durableWrite === durability.lastWrite;
  const candidates = reached.flatMap(([node, { vote }]) => (vote?.leader === node ? [vote] : []));
  const mayBeCandidate = voters.includes(self) && isWritten && now >= inVain.untilMs;
  if (mayBeCandidate && behind.length + 1 >= majority(voters.length)) candidates.push(own);
  const before = role.vote;
  for (const vote of candidates)
    if (compareHistories(vote, own) >= 0 && isBetter(vote, role.vote)) role.vote = vote;
  if (role.vote === null || role.vote === before) return false;
  role.since = step.now;
  const { leader, epoch, zxid } = role.vote;
  if (leader !== self)
    note(step, 'votes-for', { to: leader, round: state.round, epoch, zxid: zxidText(zxid) });
  return true;
}

/** Once a quorum votes for this server it leads; after a tick, since somebody better may be about to stand, unless all vote for it. */
function countVotes(step: Step, role: LookingRole): void {
  const { state, effects } = step;
  const { self, linked, voters, options } = state;
  const votes = [role, ...Object.values(role.heard)].filter(({ vote }) => vote?.leader === self).length;
  if (role.vote?.leader !== self || votes < majority(voters.length)) return stopSettling(step, role);
  if (votes > linked.length) return endElection(step, role, self);
  if (role.isSettling) return;
  role.isSettling = true;
  effects.push({ type: 'setTimer', timer: settleTimer, afterMs: options.tickMs });
}

function stopSettling({ effects }: Step, role: LookingRole): void {
  if (role.isSettling) effects.push({ type: 'cancelTimer', timer: settleTimer });
  role.isSettling = false;
}
