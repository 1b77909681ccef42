import { createLeaderPendingRequests, lastIndex, sendWhenDurable } from '../common/log/index.js';
import {
  addTraceNote,
  type Epoch,
  isRuleDisabled,
  majority,
  mayAdoptPeerCounter,
  type NodeId,
  nextCounterValue,
} from '../core/index.js';
import { startTickTimer } from './follower.js';
import { compareHistories } from './history.js';
import type { AckEpoch } from './messages.js';
import { sendNewLeader, sendPing, synchronizeFollower } from './replication.js';
import {
  type ElectionReason,
  type FollowerProgress,
  getOwnEpochAndLastZxid,
  type LeadingRole,
  type ZabState,
} from './state.js';
import { persistEpochs, type ZabStepContext } from './step.js';

/** Starts discovery (phase 1) as the prospective leader. */
export function becomeProspectiveLeader(step: ZabStepContext, isFirstEpoch = false): void {
  const { state, now } = step;
  const role: LeadingRole = {
    name: 'leading',
    phase: 'discovery',
    epoch: 0,
    followers: {},
    since: now,
    initialIndex: 0,
    proposedSequences: [],
    ...createLeaderPendingRequests(),
  };
  state.role = role;
  addTraceNote(step, 'prospective-leader-elected', { round: state.round });
  if (isFirstEpoch) {
    for (const voter of state.voters) if (voter !== state.self) role.followers[voter] = newFollower(0, now);
    promiseOwnEpoch(step, role, 1);
  } else proposeEpoch(step, role);
  startTickTimer(step);
}

/**
 * Creates the record of a server that asks to follow. What it has acknowledged in this epoch is taken from
 * its `previous` record, because the request may be a delayed copy.
 */
function newFollower(acceptedEpoch: Epoch, now: number, previous?: FollowerProgress): FollowerProgress {
  const { index = 0, indexRound = 0 } = previous ?? {};
  return {
    acceptedEpoch,
    last: null,
    currentEpoch: 0,
    isPromised: false,
    snapshotIndex: 0,
    isSynchronizing: false,
    follows: false,
    index,
    indexRound,
    next: index + 1,
    inflight: [],
    isNewLeaderSent: false,
    lastMessageAt: now,
    round: 0,
    probe: null,
  };
}

/**
 * Handles a server's request to follow this leader (FOLLOWERINFO, or CEPOCH in the paper). A repeated request
 * restarts that follower's synchronization. Returns a reason to step down if it has promised a later
 * epoch.
 */
export function onFollowerInfo(
  step: ZabStepContext,
  role: LeadingRole,
  from: NodeId,
  acceptedEpoch: Epoch,
): ElectionReason | null {
  const { epochs } = step.state;
  if (!mayAdoptPeerCounter(step.state, acceptedEpoch, epochs.acceptedEpoch)) return null;
  if (role.epoch > 0 && acceptedEpoch > role.epoch) {
    persistEpochs(step, { ...epochs, acceptedEpoch, acceptedFrom: null });
    return 'later-epoch';
  }
  role.followers[from] = newFollower(acceptedEpoch, step.now, role.followers[from]);
  if (role.epoch === 0) proposeEpoch(step, role);
  else sendWhenDurable(step, from, { type: 'leaderInfo', epoch: role.epoch });
  return null;
}

/**
 * Proposes a new epoch, higher than any that the followers have promised, once a quorum has sent
 * FOLLOWERINFO.
 */
function proposeEpoch(step: ZabStepContext, role: LeadingRole): void {
  const { state } = step;
  const followers = Object.entries(role.followers);
  if (followers.length + 1 < majority(state.voters.length)) return;
  const { epochs } = state;
  const epoch = nextCounterValue(
    epochs.acceptedEpoch,
    ...followers.map(([, { acceptedEpoch }]) => acceptedEpoch),
  );
  // The counter is at its maximum, which only a Byzantine node can cause.
  if (epoch === epochs.acceptedEpoch) return;
  promiseOwnEpoch(step, role, epoch);
  for (const [node] of followers) sendWhenDurable(step, node, { type: 'leaderInfo', epoch });
}

function promiseOwnEpoch(step: ZabStepContext, role: LeadingRole, epoch: Epoch): void {
  const { epochs, self } = step.state;
  role.epoch = epoch;
  persistEpochs(step, { ...epochs, acceptedEpoch: epoch, acceptedFrom: self });
  addTraceNote(step, 'epoch-promised', { to: self, term: epoch });
}

/**
 * Handles ACKEPOCH (ACK-E in the paper). A follower that joins after discovery is synchronized immediately.
 */
export function onAckEpoch(
  step: ZabStepContext,
  role: LeadingRole,
  follower: FollowerProgress,
  from: NodeId,
  message: AckEpoch,
): ElectionReason | null {
  follower.last = message.last;
  follower.currentEpoch = message.currentEpoch;
  follower.isPromised = message.isPromise;
  if (role.phase === 'discovery') return tryStartSynchronization(step, role);
  synchronizeFollower(step, role, from, follower);
  return null;
}

/**
 * Starts synchronization (phase 2) once a quorum has promised the new epoch and has no newer history than the
 * leader. This guarantees that the leader has every committed transaction. Returns a reason to step down if
 * no such quorum is possible.
 */
export function tryStartSynchronization(step: ZabStepContext, role: LeadingRole): ElectionReason | null {
  const { state } = step;
  const { epochs, durability, voters, connectedVoters } = state;
  if (role.phase !== 'discovery' || role.epoch === 0) return null;
  if (durability.hardStateWrite > durability.durableWrite) return null;
  const answered = Object.values(role.followers).filter(({ last }) => last !== null);
  const newer = answered.filter((follower) => isAheadOfLeader(state, follower));
  const willing = answered.filter((follower) => follower.isPromised && !newer.includes(follower));
  const quorum = majority(voters.length);
  if (willing.length + 1 < quorum) {
    const unwilling = answered.length - willing.length;
    // The links of a new cluster may not be up yet.
    const reachable =
      state.options.fastElections && role.epoch === 1 ? voters.length : connectedVoters.length + 1;
    if (reachable - unwilling >= quorum) return null;
    return newer.length > 0 ? 'behind-followers' : 'later-epoch';
  }
  role.phase = 'synchronization';
  role.initialIndex = lastIndex(state.history);
  persistEpochs(step, { ...epochs, currentEpoch: role.epoch });
  for (const [node, follower] of Object.entries(role.followers))
    synchronizeFollower(step, role, node, follower);
  return null;
}

function isAheadOfLeader(state: ZabState, { currentEpoch: epoch, last }: FollowerProgress): boolean {
  if (isRuleDisabled(state, 'most-recent-history')) return false;
  return last !== null && compareHistories({ epoch, zxid: last }, getOwnEpochAndLastZxid(state)) > 0;
}

/**
 * Pings the followers and repeats unanswered messages on each tick. Returns `no-quorum` if the leader has
 * lost its quorum or discovery has stalled.
 */
export function onLeaderTick(step: ZabStepContext, role: LeadingRole): ElectionReason | null {
  const { state, now } = step;
  const { tickMs, syncLimit, initLimit } = state.options;
  const limitMs = tickMs * (role.phase === 'synchronization' ? initLimit : syncLimit);
  const responsive = Object.values(role.followers).filter(
    ({ lastMessageAt }) => now - lastMessageAt <= limitMs,
  );
  const lacksQuorum = responsive.length + 1 < majority(state.voters.length);
  // Discovery gets twice the limit, because it takes two round trips and a disk write.
  const isStuck = role.phase === 'discovery' && now - role.since > 2 * limitMs;
  if (isStuck || (lacksQuorum && now - role.since > limitMs)) return 'no-quorum';
  startTickTimer(step);
  if (role.epoch === 0) return null;
  role.round += 1;
  for (const [node, follower] of Object.entries(role.followers)) {
    if (follower.last === null) sendWhenDurable(step, node, { type: 'leaderInfo', epoch: role.epoch });
    else sendPing(step, role, node, follower);
    follower.isNewLeaderSent = false;
    sendNewLeader(step, role, node, follower);
  }
  return null;
}
