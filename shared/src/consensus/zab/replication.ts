import { assert, type Index, type NodeId, note } from '../../core/index.js';
import { lastIndex, sliceFrom } from '../log/index.js';
import { lastUpTo, zxidAt } from './history.js';
import type { Ack } from './messages.js';
import type { Follower, LeadingRole, ZabState } from './state.js';
import { type Step, send } from './step.js';
import { compareZxids, type Zxid, zxidText } from './zxid.js';

/**
 * Synchronizes one follower (phase 2). It sends DIFF if the follower's history is a prefix of the leader's,
 * TRUNC if it has extra transactions, or SNAP if it needs compacted ones. The missing transactions and
 * NEWLEADER follow.
 */
export function synchronizeFollower(step: Step, role: LeadingRole, node: NodeId, follower: Follower): void {
  const { state } = step;
  const { last } = follower;
  if (last === null || state.transfers.includes(node)) return;
  const keep = lastUpTo(state.history, last);
  if (keep === null) return sendSnapshot(step, role, node, follower, last);
  const zxid = zxidAt(state.history, keep);
  assert(zxid !== null, 'the common prefix is in the leader’s history');
  send(step, node, { type: 'synchronize', epoch: role.epoch, of: last, keep: zxid, index: keep });
  // For a repeated ACKEPOCH, resending the message above is enough. Pings detect any lost proposals.
  if (follower.isSynchronizing) return;
  const mode = compareZxids(zxid, last) === 0 ? 'DIFF' : 'TRUNC';
  const lacks = lastIndex(state.history) - keep;
  note(step, 'synchronizes', { to: node, mode, last: zxidText(last), keep: zxidText(zxid), lacks });
  receivesFrom(follower, keep + 1);
  replicateTo(step, role, node, follower);
}

function receivesFrom(follower: Follower, next: Index): void {
  follower.isSynchronizing = true;
  follower.probe = null;
  follower.isToldNewLeader = false;
  follower.next = next;
  follower.inflight.length = 0;
}

/**
 * Starts a transfer of the latest snapshot to a follower. Later transactions are sent after it is installed.
 */
function sendSnapshot(
  step: Step,
  { epoch }: LeadingRole,
  node: NodeId,
  follower: Follower,
  last: Zxid,
): void {
  const { state, effects } = step;
  const { snapshot } = state;
  assert(snapshot !== null, 'a compacted history has a snapshot');
  const { index, meta } = snapshot;
  follower.isSynchronizing = false;
  follower.fetches = index;
  state.transfers.push(node);
  const message = { type: 'snap', epoch, of: last, index, zxid: meta.zxid } as const;
  effects.push({ type: 'sendSnapshot', to: node, message });
  const told = { last: zxidText(last), keep: zxidText(meta.zxid), lacks: index };
  note(step, 'synchronizes', { to: node, mode: 'SNAP', ...told });
}

/**
 * Sends a follower the transactions that it lacks, in phase 2 or 3, pipelining up to `inflightMessagesMax`
 * messages.
 */
export function replicateTo(step: Step, role: LeadingRole, node: NodeId, follower: Follower): void {
  const { history, options } = step.state;
  const { transactionsPerMessageMax, bytesPerMessageMax, inflightMessagesMax } = options;
  if (!follower.isSynchronizing) return;
  if (follower.next <= history.offset) return beginAnew(step, role, node, follower);
  while (follower.next <= lastIndex(history) && follower.inflight.length < inflightMessagesMax) {
    const index = follower.next;
    const { entries: transactions } = sliceFrom(
      history,
      index,
      transactionsPerMessageMax,
      bytesPerMessageMax,
    );
    send(step, node, { type: 'propose', epoch: role.epoch, index, transactions });
    follower.next += transactions.length;
    follower.inflight.push(follower.next - 1);
  }
  tellNewLeader(step, role, node, follower);
}

/**
 * Restarts discovery for a follower that needs compacted transactions, so that it reports its history again.
 */
function beginAnew(step: Step, { epoch }: LeadingRole, node: NodeId, follower: Follower): void {
  follower.last = null;
  follower.isSynchronizing = false;
  send(step, node, { type: 'leaderInfo', epoch });
}

/** Sends NEWLEADER once the follower has been sent the epoch's whole initial history. */
export function tellNewLeader(step: Step, role: LeadingRole, node: NodeId, follower: Follower): void {
  const { epoch, initialIndex } = role;
  const isDue = follower.isSynchronizing && !follower.follows && follower.next > initialIndex;
  if (!isDue || follower.isToldNewLeader) return;
  follower.isToldNewLeader = true;
  send(step, node, { type: 'newLeader', epoch, index: initialIndex });
}

/** Pings a follower. Its ACK reveals lost proposals and confirms the leadership for reads. */
export function ping(step: Step, role: LeadingRole, node: NodeId, follower: Follower): void {
  const { epoch, round } = role;
  follower.probe ??= { round, next: follower.next };
  send(step, node, { type: 'ping', epoch, round, committed: step.state.commitIndex });
}

/**
 * Returns whether an ACK shows that the follower's history is a prefix of the leader's, so that proposals can
 * resume. That is not the case while a snapshot is in transit or being installed.
 */
function isStanding(
  { transfers }: ZabState,
  node: NodeId,
  { last, fetches }: Follower,
  { index, next }: Ack,
): boolean {
  const isOnItsWay = index < fetches && transfers.includes(node);
  return last !== null && !isOnItsWay && next === index + 1;
}

/** Updates a follower's progress from an ACK, and rewinds its next index if proposals were lost. */
export function onProgress(
  { state }: Step,
  role: LeadingRole,
  from: NodeId,
  follower: Follower,
  message: Ack,
): void {
  const { follows, index, next, round } = message;
  // Only a Byzantine follower can acknowledge more than the leader has. Ignore it instead of crashing.
  if (index > lastIndex(state.history)) return;
  follower.follows ||= follows;
  follower.index = Math.max(follower.index, index);
  follower.round = Math.max(follower.round, Math.min(round, role.round));
  if (!follower.isSynchronizing && isStanding(state, from, follower, message)) receivesFrom(follower, next);
  follower.next = Math.max(follower.next, follower.index + 1);
  const arrived = follower.inflight.filter((last) => last > follower.index);
  follower.inflight.splice(0, follower.inflight.length, ...arrived);
  // A response to a later ping also counts, because pings can be lost or be sent less than a round trip
  // apart.
  const { probe } = follower;
  if (probe === null || round < probe.round) return;
  follower.probe = null;
  if (!follower.isSynchronizing || next >= probe.next) return;
  follower.next = next;
  follower.inflight.length = 0;
  follower.isToldNewLeader = false;
}
