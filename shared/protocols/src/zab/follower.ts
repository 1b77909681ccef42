import { notifyLocalClientOfLeader } from '../common/client/index.js';
import {
  lastIndex,
  resetLog,
  resetToSnapshot,
  sendWhenDurable,
  truncateAndPersist,
} from '../common/log/index.js';
import {
  addTraceNote,
  assert,
  type Epoch,
  hasDisabledRules,
  isRuleDisabled,
  mayAdoptPeerCounter,
  type NodeId,
} from '../core/index.js';
import { formatZxidAtIndex, getZxidAtIndex, lastZxid, type Transaction } from './history.js';
import type {
  Ack,
  AckEpoch,
  Commit,
  LeaderInfo,
  NewLeader,
  Ping,
  Propose,
  Snap,
  Synchronize,
} from './messages.js';
import type { ZabReason } from './rules.js';
import type { FollowingRole } from './state.js';
import {
  appendTransactions,
  commitUpTo,
  explain,
  persistEpochs,
  tickTimerName,
  type ZabStepContext,
} from './step.js';
import { compareZxids, formatZxid, nextZxid, type Zxid } from './zxid.js';

/** Starts discovery (phase 1) as a follower by sending its accepted epoch to the prospective leader. */
export function becomeFollower(step: ZabStepContext, leader: NodeId, isFirstEpoch = false): void {
  const { state, now } = step;
  const role: FollowingRole = {
    name: 'following',
    to: leader,
    phase: 'discovery',
    epoch: 0,
    lastMessageAt: now,
    round: 0,
  };
  state.role = role;
  if (isFirstEpoch) onLeaderInfo(step, role, { type: 'leaderInfo', epoch: 1 });
  else sendDiscoveryRequest(step, role);
  startTickTimer(step);
}

export function startTickTimer({ state, effects }: ZabStepContext): void {
  effects.push({ type: 'setTimer', timer: tickTimerName, afterMs: state.options.tickMs });
}

/** Returns whether the leader has timed out. The timeout is suspended while a snapshot is being installed. */
export function isLeaderSilent(
  { state, now }: ZabStepContext,
  { phase, lastMessageAt }: FollowingRole,
): boolean {
  const { tickMs, syncLimit, initLimit } = state.options;
  const ticks = phase === 'synchronization' ? initLimit : syncLimit;
  return state.installing === null && now - lastMessageAt > ticks * tickMs;
}

/**
 * Sends the follower's current discovery message, FOLLOWERINFO or ACKEPOCH. It is repeated until the leader
 * responds.
 */
export function sendDiscoveryRequest(step: ZabStepContext, role: FollowingRole): void {
  const { state } = step;
  if (role.phase !== 'discovery' || state.installing !== null) return;
  const { acceptedEpoch } = state.epochs;
  if (role.epoch === 0) sendWhenDurable(step, role.to, { type: 'followerInfo', acceptedEpoch });
  else sendWhenDurable(step, role.to, ackEpochOf(step, role));
}

function ackEpochOf({ state }: ZabStepContext, { epoch, to }: FollowingRole): AckEpoch {
  const { acceptedFrom, currentEpoch } = state.epochs;
  const isPromise = acceptedFrom === to;
  return { type: 'ackEpoch', epoch, isPromise, currentEpoch, last: lastZxid(state.history) };
}

/**
 * Handles a leader's proposal of a new epoch (LEADERINFO, or NEWEPOCH in the paper). The caller starts an election if
 * the epoch is below the one already promised, or implausibly high. If the same epoch was promised to another
 * leader, the follower joins without promising it again.
 */
export function onLeaderInfo(step: ZabStepContext, role: FollowingRole, { epoch }: LeaderInfo): ZabReason {
  const { state } = step;
  const { acceptedEpoch, acceptedFrom } = state.epochs;
  const epochs = { epoch, promised: acceptedEpoch };
  if (!mayAdoptPeerCounter(state, epoch, acceptedEpoch)) return { code: 'epoch-implausible', ...epochs };
  if (epoch < acceptedEpoch && !isRuleDisabled(state, 'reject-older-epochs')) {
    addTraceNote(step, 'epoch-refused', { from: role.to, epoch, accepted: acceptedEpoch });
    sendWhenDurable(step, role.to, { type: 'followerInfo', acceptedEpoch });
    return { code: 'epoch-refused', ...epochs };
  }
  if (epoch > acceptedEpoch) {
    persistEpochs(step, { ...state.epochs, acceptedEpoch: epoch, acceptedFrom: role.to });
    addTraceNote(step, 'epoch-promised', { to: role.to, term: epoch });
  }
  // Ping rounds restart in each epoch. Echoing an old one would confirm reads that the leader has yet to start.
  if (epoch !== role.epoch) role.round = 0;
  role.epoch = epoch;
  role.phase = 'discovery';
  sendDiscoveryRequest(step, role);
  if (epoch === acceptedEpoch)
    return { code: acceptedFrom === role.to ? 'promise-repeated' : 'joined-without-promise', epoch };
  return { code: epoch < acceptedEpoch ? 'older-epoch-unchecked' : 'epoch-promised', ...epochs };
}

/**
 * Handles DIFF or TRUNC (phase 2) by truncating the history to the prefix shared with the leader. The message
 * is ignored if the history has changed since the follower reported it.
 */
export function onSynchronize(step: ZabStepContext, role: FollowingRole, message: Synchronize): ZabReason {
  const { state } = step;
  const { history } = state;
  const { of, keep, index } = message;
  if (state.installing !== null) return { code: 'busy-with-snapshot' };
  const outdated = checkSynchronizationIsDue(step, role, of);
  if (outdated !== null) return outdated;
  const zxids = { last: formatZxid(lastZxid(history)), keep: formatZxid(keep) };
  const held = getZxidAtIndex(history, index);
  const isHeld = held !== null && compareZxids(held, keep) === 0;
  // ZAB can repair neither case. Each takes a disabled rule or a fault outside its model, such as a lost disk.
  if (!isHeld) return { code: 'history-diverged', keep: zxids.keep };
  if (hasDisabledRules(state)) state.commitIndex = Math.min(state.commitIndex, index);
  if (index < state.commitIndex) return { code: 'committed-transaction-kept', keep: zxids.keep };
  const hasExtra = index < lastIndex(history);
  if (hasExtra) {
    const data = { from: index + 1, to: lastIndex(history), after: zxids.keep, last: zxids.last };
    addTraceNote(step, 'history-truncated', data);
    truncateAndPersist(step, history, index + 1);
  }
  enterSynchronization(step, role);
  return hasExtra ? { code: 'history-truncated', ...zxids } : { code: 'history-kept', last: zxids.last };
}

/** Returns null if the follower awaits DIFF, TRUNC or SNAP, and its history still ends where it `reported`. */
function checkSynchronizationIsDue(
  { state }: ZabStepContext,
  role: FollowingRole,
  reported: Zxid,
): ZabReason | null {
  if (role.phase !== 'discovery') return { code: 'already-synchronizing' };
  const last = lastZxid(state.history);
  if (compareZxids(reported, last) === 0) return null;
  return { code: 'history-changed', last: formatZxid(last), reported: formatZxid(reported) };
}

/**
 * Moves the follower to the synchronization phase, once its history is a prefix of the leader's. A follower
 * that has already adopted the leader's epoch does not wait for a NEWLEADER message.
 */
function enterSynchronization(step: ZabStepContext, role: FollowingRole): void {
  role.phase = 'synchronization';
  if (step.state.epochs.currentEpoch === role.epoch) {
    enterBroadcast(step, role);
    explain(step, { code: 'already-adopted', epoch: role.epoch });
  }
  acknowledge(step, role);
}

function enterBroadcast(step: ZabStepContext, role: FollowingRole): void {
  const { state, effects } = step;
  const { to: leader, epoch } = role;
  const isNewLeader = state.leader === null;
  role.phase = 'broadcast';
  state.leader = leader;
  if (!isNewLeader) return;
  effects.push({ type: 'note', code: 'epoch-adopted', data: { leader, epoch } });
  notifyLocalClientOfLeader(step);
}

/** Handles SNAP by replacing the store and the whole history with the leader's snapshot. */
export function onSnap(step: ZabStepContext, role: FollowingRole, message: Snap): ZabReason {
  const { state, effects } = step;
  const { history, commitIndex } = state;
  const { of, index, zxid } = message;
  if (state.installing !== null || state.taking !== null) return { code: 'busy-with-snapshot' };
  const outdated = checkSynchronizationIsDue(step, role, of);
  if (outdated !== null) return outdated;
  if (index <= commitIndex) return { code: 'snapshot-stale', index, commitIndex };
  // No later leader could continue a history that ends in a future epoch.
  if (zxid.epoch > role.epoch) return { code: 'epoch-not-reached' };
  const meta = { zxid, compactedIndex: index, compactedZxid: zxid };
  const ops =
    history.entries.length > 0 ? [{ kind: 'truncateFrom', index: history.offset + 1 } as const] : [];
  state.installing = { index, meta };
  role.phase = 'synchronization';
  effects.push({ type: 'installSnapshot', index, meta, ops });
  return { code: 'snapshot-accepted', last: formatZxid(of), zxid: formatZxid(zxid) };
}

/**
 * Resets the history to the snapshot and resumes synchronization once the snapshot is in the store and on
 * disk.
 */
export function onSnapshotInstalled(step: ZabStepContext): void {
  const { state } = step;
  const { installing, history, durability, role } = state;
  assert(installing !== null, 'a snapshotInstalled event follows an installSnapshot effect');
  const { index, meta } = installing;
  resetToSnapshot(state, installing);
  resetLog(history, index, { zxid: meta.zxid });
  durability.unstable.length = 0;
  durability.durableIndex = index;
  if (role.name !== 'following') return;
  role.lastMessageAt = step.now;
  enterSynchronization(step, role);
}

/**
 * Abandons a snapshot that was corrupt or did not match its message, and returns to discovery to request
 * another.
 */
export function onSnapshotRejected({ state }: ZabStepContext): void {
  const { role } = state;
  state.installing = null;
  if (role.name === 'following') role.phase = 'discovery';
}

/**
 * Appends and acknowledges proposed transactions. Proposals after a gap are ignored, and the leader detects
 * the gap with its next ping.
 */
export function onPropose(
  step: ZabStepContext,
  role: FollowingRole,
  { index, transactions }: Propose,
): ZabReason {
  const { history, installing } = step.state;
  if (role.phase === 'discovery') return { code: 'not-synchronized' };
  if (installing !== null) return { code: 'busy-with-snapshot' };
  const next = lastIndex(history) + 1;
  const last = formatZxid(lastZxid(history));
  if (index > next) return { code: 'proposal-gap', missing: index - next, last };
  const missing = transactions.slice(next - index);
  if (!areInOrder(lastZxid(history), missing, role.epoch)) return { code: 'zxid-out-of-order', last };
  acknowledge(step, role, appendTransactions(step, missing));
  if (missing.length === 0) return { code: 'proposal-known', last };
  return { code: 'proposal-stored', zxid: formatZxid(lastZxid(history)), last };
}

/**
 * Returns whether the proposed transactions' zxids follow `last` without a gap, and none has an epoch later
 * than `epoch`. Only a Byzantine leader sends proposals that fail this check.
 */
function areInOrder(last: Zxid, transactions: readonly Transaction[], epoch: Epoch): boolean {
  let before = last;
  return transactions.every(({ zxid }) => {
    const isNext = zxid.epoch >= before.epoch && compareZxids(zxid, nextZxid(before, zxid.epoch)) === 0;
    before = zxid;
    return isNext && zxid.epoch <= epoch;
  });
}

/**
 * Handles NEWLEADER. The follower adopts the leader's epoch once it has received the whole history with which
 * that epoch starts. It sends an ACK when the epoch and the history are on disk.
 */
export function onNewLeader(
  step: ZabStepContext,
  role: FollowingRole,
  { epoch, index }: NewLeader,
): ZabReason {
  const { state } = step;
  const { epochs, history } = state;
  if (role.phase === 'discovery') return { code: 'not-synchronized' };
  if (state.installing === null && lastIndex(history) >= index && role.phase === 'synchronization') {
    persistEpochs(step, { ...epochs, currentEpoch: epoch });
    enterBroadcast(step, role);
    acknowledge(step, role, state.durability.lastWrite);
    return { code: 'epoch-adopted', epoch, index };
  }
  acknowledge(step, role);
  if (role.phase === 'broadcast') return { code: 'already-adopted', epoch };
  if (state.installing !== null) return { code: 'busy-with-snapshot' };
  return { code: 'history-incomplete', index, ownIndex: lastIndex(history) };
}

/** Commits transactions up to `index`, or up to the end of the local history if that is shorter. */
export function onCommit(
  step: ZabStepContext,
  role: FollowingRole,
  { index }: Pick<Commit, 'index'>,
): ZabReason {
  const { history, installing, commitIndex } = step.state;
  if (role.phase === 'discovery') return { code: 'not-synchronized' };
  if (installing !== null) return { code: 'busy-with-snapshot' };
  const held = Math.min(index, lastIndex(history));
  commitUpTo(step, held);
  if (held > commitIndex) return { code: 'commit-learned', zxid: formatZxidAtIndex(history, held) };
  return index > held ? { code: 'commit-ahead', missing: index - held } : { code: 'commit-known' };
}

export function onPing(step: ZabStepContext, role: FollowingRole, { round, committed }: Ping): ZabReason {
  role.round = Math.max(role.round, round);
  if (role.phase === 'discovery') return { code: 'not-synchronized' };
  const reason = onCommit(step, role, { index: committed });
  acknowledge(step, role);
  return reason.code === 'commit-learned' ? reason : { code: 'ping' };
}

/**
 * Reports to the leader how much of the history is on disk. If `write` is given, the ACK is sent after that disk
 * write completes and covers its transactions.
 */
function acknowledge(step: ZabStepContext, role: FollowingRole, write = 0): void {
  const { history, durability, epochs, installing } = step.state;
  const index = write > 0 ? lastIndex(history) : durability.durableIndex;
  const message: Ack = {
    type: 'ack',
    epoch: role.epoch,
    follows: epochs.currentEpoch === role.epoch,
    index: installing === null ? index : 0,
    next: (installing?.index ?? lastIndex(history)) + 1,
    round: role.round,
  };
  sendWhenDurable(step, role.to, message, write);
}
