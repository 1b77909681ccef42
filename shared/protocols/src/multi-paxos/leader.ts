import {
  acceptClientRequests,
  type ClientRequest,
  type ClientRequests,
  maxForwardingHops,
  notifyLocalClientOfLeader,
  type PendingRead,
  recordPendingWrites,
  respondWithRetry,
} from '../common/client/index.js';
import {
  completeReadIndexRound,
  explainQueuedReads,
  lastIndex,
  reportReadConfirmations,
  serveReadsLocally,
  startReadRound,
} from '../common/log/index.js';
import { type Index, majority, type NodeId } from '../core/index.js';
import { resetElectionTimer, stepDown } from './acceptor.js';
import {
  canReadByLease,
  computeLeaseDurationMs,
  extendLease,
  getClockSpeedAnnouncement,
  recordHeartbeatRoundStart,
} from './extensions/lease.js';
import { appendChosenValue, applyChosenValues } from './learner.js';
import { type Accepted, getValueSizeBytes, type HeartbeatAck, type SlotValue } from './messages.js';
import type { MultiPaxosReason } from './rules.js';
import {
  explain,
  heartbeatTimerName,
  type LeaderRoleState,
  type MultiPaxosStepContext,
  maxProposedSlotBytes,
  sendMessage,
} from './state.js';

/**
 * Starts phase 2 by proposing the values that phase 1 recovered, beginning at the first unchosen slot. A null
 * value is a no-op that fills a gap.
 */
export function beginLeading(
  step: MultiPaxosStepContext,
  role: LeaderRoleState,
  recovered: readonly SlotValue[],
): void {
  notifyLocalClientOfLeader(step);
  propose(step, role, recovered);
  if (recovered.length === 0) heartbeat(step, role, 0);
  step.effects.push({ type: 'setTimer', timer: heartbeatTimerName, afterMs: step.state.options.heartbeatMs });
}

/** Handles client requests on the leader. Other servers forward them, or ask the client to retry. */
export function onClientRequests(step: MultiPaxosStepContext, message: ClientRequests): MultiPaxosReason {
  const { role, leader, options, log } = step.state;
  const { client, hops, requests } = message;
  if (role.name !== 'leading') {
    if (leader === null || hops >= maxForwardingHops) {
      respondWithRetry(step, client, requests);
      return { code: 'request-returned', leader };
    }
    sendMessage(step, leader, { ...message, hops: hops + 1 });
    return { code: 'request-forwarded', leader };
  }
  const chosenIndex = lastIndex(log);
  const capacity = {
    maxPending: options.pendingRequestsMax,
    writes: options.window - (role.nextSlot - 1 - chosenIndex),
    bytes: maxProposedSlotBytes - role.openBytes,
    commitIndex: chosenIndex,
  };
  const { writes, reads, reason } = acceptClientRequests(step, role, client, requests, capacity);
  proposeWrites(step, role, client, writes);
  return reads.length > 0 ? takeReads(step, role, client, reads) : reason;
}

function proposeWrites(
  step: MultiPaxosStepContext,
  role: LeaderRoleState,
  client: NodeId,
  writes: readonly ClientRequest[],
): void {
  if (writes.length === 0) return;
  recordPendingWrites(role, client, writes, role.nextSlot);
  propose(
    step,
    role,
    writes.map(({ body }) => body),
  );
}

/** Proposes values in the next free slots (phase 2a), without waiting for earlier slots to be chosen. */
function propose(step: MultiPaxosStepContext, role: LeaderRoleState, values: readonly SlotValue[]): void {
  const slots = values.map((value) => {
    const slot = role.nextSlot++;
    role.open[slot] = { value, votes: [], isChosen: false, sentAt: step.now };
    role.openBytes += getValueSizeBytes(value);
    return slot;
  });
  for (const voter of step.state.voters) sendAccepts(step, role, voter, slots);
}

/** Sends Accept messages for the given slots, batching consecutive slots up to the message limits. */
function sendAccepts(
  step: MultiPaxosStepContext,
  role: LeaderRoleState,
  to: NodeId,
  slots: readonly Index[],
): void {
  const { options, log } = step.state;
  const chosenIndex = lastIndex(log);
  let values: SlotValue[] = [];
  let bytes = 0;
  const flush = (next: Index): void => {
    if (values.length === 0) return;
    const { ballot } = role;
    sendMessage(step, to, { type: 'accept', ballot, slot: next - values.length, values, chosenIndex });
    values = [];
    bytes = 0;
  };
  let next = 0;
  for (const slot of slots) {
    const value = role.open[slot]?.value ?? null;
    const more = getValueSizeBytes(value);
    const isFull = values.length === options.valuesPerMessageMax || bytes + more > options.bytesPerMessageMax;
    if (slot !== next || isFull) flush(next);
    values.push(value);
    bytes += more;
    next = slot + 1;
  }
  flush(next);
}

/**
 * Counts an acceptor's votes. Slots can be chosen in any order once a majority has accepted them, but are
 * applied to the store in order.
 */
export function onAccepted(
  step: MultiPaxosStepContext,
  from: NodeId,
  { ballot, slot, count }: Accepted,
): MultiPaxosReason {
  const { role, log, voters } = step.state;
  if (role.name !== 'leading' || role.ballot !== ballot) return { code: 'not-leading', ballot };
  recordResponse(step, role, from, 0);
  const needed = majority(voters.length);
  // The reason is about the first consecutive slots that this message gets chosen, or else the first that still waits.
  let reason: MultiPaxosReason = { code: 'not-needed' };
  // Clamp the range, because a Byzantine acceptor could acknowledge slots that were never proposed.
  const first = Math.max(slot, lastIndex(log) + 1);
  for (let at = first; at < Math.min(slot + count, role.nextSlot); at += 1) {
    const open = role.open[at];
    if (open === undefined || open.isChosen) continue;
    if (!open.votes.includes(from)) open.votes.push(from);
    open.isChosen = open.votes.length >= needed;
    const tally = { votes: open.votes.length, needed };
    if (!open.isChosen) {
      if (reason.code === 'not-needed') reason = { code: 'too-few-votes', slot: at, ...tally };
    } else if (reason.code !== 'chosen') reason = { code: 'chosen', first: at, last: at, ...tally };
    else if (reason.last === at - 1) reason = { code: 'chosen', first: reason.first, last: at, ...tally };
  }
  appendChosenSlots(step, role);
  if (reason.code === 'chosen' && reason.first > lastIndex(log))
    explain(step, { code: 'behind-gap', slot: reason.first, missing: lastIndex(log) + 1 });
  return reason;
}

function appendChosenSlots(step: MultiPaxosStepContext, role: LeaderRoleState): void {
  const { log } = step.state;
  const before = lastIndex(log);
  for (;;) {
    const slot = lastIndex(log) + 1;
    const next = role.open[slot];
    if (next?.isChosen !== true) break;
    appendChosenValue(step, { ballot: role.ballot, value: next.value });
    role.openBytes -= getValueSizeBytes(next.value);
    delete role.open[slot];
  }
  if (lastIndex(log) === before) return;
  applyChosenValues(step);
  heartbeat(step, role, 0);
  startRound(step, role);
}

function heartbeat(step: MultiPaxosStepContext, { ballot }: LeaderRoleState, round: number): void {
  const { self, voters, log } = step.state;
  const message = {
    type: 'heartbeat',
    ballot,
    chosenIndex: lastIndex(log),
    round,
    ...getClockSpeedAnnouncement(step.state),
  } as const;
  for (const voter of voters) if (voter !== self) sendMessage(step, voter, message);
}

/**
 * Sends heartbeats, resends unacknowledged proposals, and steps down if no majority has responded recently.
 */
export function onHeartbeatTimeout(step: MultiPaxosStepContext, role: LeaderRoleState): void {
  const { state, now } = step;
  const { heartbeatMs, electionTimeoutMaxMs } = state.options;
  const responsive = Object.values(role.lastResponses).filter(({ at }) => now - at <= electionTimeoutMaxMs);
  const needed = majority(state.voters.length);
  if (now - role.since > electionTimeoutMaxMs && responsive.length + 1 < needed) {
    explain(step, { code: 'no-quorum', responsive: responsive.length + 1, needed });
    stepDown(step, null);
    return resetElectionTimer(step);
  }
  step.effects.push({ type: 'setTimer', timer: heartbeatTimerName, afterMs: heartbeatMs });
  role.round += 1;
  recordHeartbeatRoundStart(role.lease, role.round, now);
  heartbeat(step, role, role.round);
  const due = Object.entries(role.open).filter(
    ([, { isChosen, sentAt }]) => !isChosen && now - sentAt >= heartbeatMs,
  );
  for (const [, open] of due) open.sentAt = now;
  for (const voter of state.voters) {
    const lacking = due.filter(([, { votes }]) => !votes.includes(voter)).map(([slot]) => Number(slot));
    sendAccepts(step, role, voter, firstBatch(step, role, lacking));
  }
}

/**
 * Returns as many of the first `slots` as fit in one Accept message. The rest wait for the next heartbeat, so
 * that retransmissions do not flood a slow link.
 */
function firstBatch(
  { state }: MultiPaxosStepContext,
  { open }: LeaderRoleState,
  slots: readonly Index[],
): readonly Index[] {
  const { valuesPerMessageMax, bytesPerMessageMax } = state.options;
  let bytes = 0;
  const end = slots.findIndex((slot, i) => {
    bytes += getValueSizeBytes(open[slot]?.value);
    return i === valuesPerMessageMax || (bytes > bytesPerMessageMax && i > 0);
  });
  return end < 0 ? slots : slots.slice(0, end);
}

export function onHeartbeatAck(
  step: MultiPaxosStepContext,
  from: NodeId,
  { ballot, round }: HeartbeatAck,
): MultiPaxosReason {
  const { role } = step.state;
  if (role.name !== 'leading' || role.ballot !== ballot) return { code: 'not-leading', ballot };
  recordResponse(step, role, from, Math.min(round, role.round));
  confirmRound(step, role);
  return { code: 'followed' };
}

function recordResponse(
  { state, now }: MultiPaxosStepContext,
  { lastResponses }: LeaderRoleState,
  from: NodeId,
  round: number,
): void {
  if (from === state.self) return;
  lastResponses[from] = { at: now, round: Math.max(round, lastResponses[from]?.round ?? 0) };
}

/**
 * Serves reads immediately if the leader holds a lease. Otherwise it queues them until a heartbeat round
 * confirms the leadership.
 */
function takeReads(
  step: MultiPaxosStepContext,
  role: LeaderRoleState,
  client: NodeId,
  reads: readonly PendingRead[],
): MultiPaxosReason {
  const { state, now } = step;
  const isReady = hasRecoveredSlots(step, role);
  if (isReady && canReadByLease(state, role.lease, now)) {
    serveReadsLocally(step, role, reads, lastIndex(state.log));
    return { code: 'lease-held', client, leftMs: Math.ceil(role.lease.until - now) };
  }
  role.waiting.push(...reads);
  startRound(step, role);
  return explainQueuedReads(step, role, client, majority(state.voters.length), isReady);
}

/**
 * Returns whether all slots recovered in phase 1 are in the log. Until then the store may lack values chosen
 * under an earlier leader, so reads must wait.
 */
function hasRecoveredSlots(
  { state }: MultiPaxosStepContext,
  { lastRecoveredSlot }: LeaderRoleState,
): boolean {
  return lastIndex(state.log) >= lastRecoveredSlot;
}

function startRound(step: MultiPaxosStepContext, role: LeaderRoleState): void {
  if (!hasRecoveredSlots(step, role) || !startReadRound(role, lastIndex(step.state.log))) return;
  recordHeartbeatRoundStart(role.lease, role.round, step.now);
  heartbeat(step, role, role.round);
  confirmRound(step, role);
}

function confirmRound(step: MultiPaxosStepContext, role: LeaderRoleState): void {
  const { voters, options } = step.state;
  const rounds = [role.round, ...Object.values(role.lastResponses).map(({ round }) => round)];
  const confirmed = rounds.toSorted((a, b) => b - a)[majority(voters.length) - 1] ?? 0;
  extendLease(role.lease, confirmed, computeLeaseDurationMs(options));
  if (role.confirming.length === 0) return;
  const confirmations = rounds.filter((round) => round >= role.readRound).length;
  if (confirmed < role.readRound)
    return reportReadConfirmations(step, role, confirmations, majority(voters.length));
  completeReadIndexRound(step, role, confirmations);
  startRound(step, role);
}
