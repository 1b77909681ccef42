import { admitJump, majority, type NodeId, nextCounter, note, type Reign } from '../../core/index.js';
import { createRequests, lastIndex, promise } from '../log/index.js';
import { startTicking } from './follower.js';
import { compareHistories } from './history.js';
import type { AckEpoch } from './messages.js';
import { dropSilent, groupOf, learners } from './observers.js';
import { ping, synchronizeFollower, tellNewLeader } from './replication.js';
import { type Follower, type LeadingRole, type LookReason, ownHistory, type ZabState } from './state.js';
import { type Step, writeEpochs } from './step.js';

/** Starts discovery (phase 1) as the prospective leader. */
export function lead(step: Step): void {
  const { state, now } = step;
  const role: LeadingRole = {
    name: 'leading',
    phase: 'discovery',
    epoch: 0,
    followers: {},
    observers: {},
    since: now,
    initialIndex: 0,
    ...createRequests(),
  };
  state.role = role;
  note(step, 'would-lead', { round: state.round });
  nameEpoch(step, role);
  startTicking(step);
}

function newFollower(acceptedEpoch: Reign, now: number): Follower {
  return {
    acceptedEpoch,
    last: null,
    currentEpoch: 0,
    isPromised: false,
    fetches: 0,
    isSynchronizing: false,
    follows: false,
    index: 0,
    next: 1,
    inflight: [],
    isToldNewLeader: false,
    heardAt: now,
    round: 0,
    probe: null,
  };
}

/**
 * Handles FOLLOWERINFO (CEPOCH in the paper). A repeated message means that the follower restarted or lost
 * contact, so its synchronization starts again. If a voter has promised a later epoch, the leader records it
 * and returns a reason to step down.
 */
export function onFollowerInfo(
  step: Step,
  role: LeadingRole,
  from: NodeId,
  acceptedEpoch: Reign,
): LookReason | null {
  const { epochs, voters } = step.state;
  if (voters.includes(from) && !admitJump(step.state, acceptedEpoch, epochs.acceptedEpoch)) return null;
  if (role.epoch > 0 && acceptedEpoch > role.epoch) {
    // An observer must not depose the leader. It finds the newer leader by itself.
    if (!voters.includes(from)) return null;
    writeEpochs(step, { ...epochs, acceptedEpoch, acceptedFrom: null });
    return 'later-epoch';
  }
  groupOf(step.state, role, from)[from] = newFollower(acceptedEpoch, step.now);
  if (role.epoch === 0) nameEpoch(step, role);
  else promise(step, from, { type: 'leaderInfo', epoch: role.epoch });
  return null;
}

/**
 * Proposes a new epoch, higher than any that the followers have promised, once a quorum has sent
 * FOLLOWERINFO.
 */
function nameEpoch(step: Step, role: LeadingRole): void {
  const { state } = step;
  const followers = Object.entries(role.followers);
  if (followers.length + 1 < majority(state.voters.length)) return;
  const { epochs, self } = state;
  const epoch = nextCounter(epochs.acceptedEpoch, ...followers.map(([, { acceptedEpoch }]) => acceptedEpoch));
  // The counter is at its maximum, which only a Byzantine node can cause.
  if (epoch === epochs.acceptedEpoch) return;
  role.epoch = epoch;
  writeEpochs(step, { ...epochs, acceptedEpoch: epoch, acceptedFrom: self });
  note(step, 'epoch-promised', { to: self, term: epoch });
  for (const [node] of followers) promise(step, node, { type: 'leaderInfo', epoch });
}

/**
 * Handles ACKEPOCH (ACK-E in the paper). A follower that joins after discovery is synchronized immediately.
 */
export function onAckEpoch(
  step: Step,
  role: LeadingRole,
  follower: Follower,
  from: NodeId,
  message: AckEpoch,
): LookReason | null {
  follower.last = message.last;
  follower.currentEpoch = message.currentEpoch;
  follower.isPromised = message.isPromise;
  if (role.phase === 'discovery') return considerPromises(step, role);
  synchronizeFollower(step, role, from, follower);
  return null;
}

/**
 * Starts phase 2 once a quorum with histories no newer than the leader's has promised, which guarantees that
 * the leader has every committed transaction. Votes alone do not, because a voter may since have followed
 * another leader. Returns a reason to step down if no such quorum is possible.
 */
export function considerPromises(step: Step, role: LeadingRole): LookReason | null {
  const { state } = step;
  const { epochs, durability, voters, linked } = state;
  if (role.phase !== 'discovery' || role.epoch === 0) return null;
  if (durability.hardStateWrite > durability.durableWrite) return null;
  const answered = Object.values(role.followers).filter(({ last }) => last !== null);
  const newer = answered.filter((follower) => knowsMoreThanLeader(state, follower));
  const willing = answered.filter((follower) => follower.isPromised && !newer.includes(follower));
  const quorum = majority(voters.length);
  if (willing.length + 1 < quorum) {
    const unwilling = answered.length - willing.length;
    if (linked.length + 1 - unwilling >= quorum) return null;
    return newer.length > 0 ? 'behind-followers' : 'later-epoch';
  }
  role.phase = 'synchronization';
  role.initialIndex = lastIndex(state.history);
  writeEpochs(step, { ...epochs, currentEpoch: role.epoch });
  for (const [node, follower] of Object.entries(role.followers))
    synchronizeFollower(step, role, node, follower);
  return null;
}

function knowsMoreThanLeader(state: ZabState, { currentEpoch: epoch, last }: Follower): boolean {
  return last !== null && compareHistories({ epoch, zxid: last }, ownHistory(state)) > 0;
}

/**
 * Pings the followers and repeats unanswered messages on each tick. Returns `no-quorum` if the leader has
 * lost its quorum or discovery has stalled.
 */
export function onLeaderTick(step: Step, role: LeadingRole): LookReason | null {
  const { state, now } = step;
  const { tickMs, syncLimit, initLimit } = state.options;
  const limitMs = tickMs * (role.phase === 'synchronization' ? initLimit : syncLimit);
  const heard = Object.values(role.followers).filter(({ heardAt }) => now - heardAt <= limitMs);
  const isAlone = heard.length + 1 < majority(state.voters.length);
  // Discovery gets twice the limit, because it takes two round trips and a disk write.
  const isStuck = role.phase === 'discovery' && now - role.since > 2 * limitMs;
  if (isStuck || (isAlone && now - role.since > limitMs)) return 'no-quorum';
  startTicking(step);
  if (role.epoch === 0) return null;
  role.round += 1;
  dropSilent(role, now, limitMs);
  for (const [node, follower] of learners(role)) {
    if (follower.last === null) promise(step, node, { type: 'leaderInfo', epoch: role.epoch });
    else ping(step, role, node, follower);
    follower.isToldNewLeader = false;
    tellNewLeader(step, role, node, follower);
  }
  return null;
}
