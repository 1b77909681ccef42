import {
  isAuthorizedRequest,
  respondToAppliedWrites,
  respondWithReadResult,
} from '../common/client/index.js';
import { markWritesDurable, recordAppliedEntries } from '../common/log/index.js';
import {
  type ApplyResult,
  addDecidingReason,
  type Effect,
  isRuleDisabled,
  type NodeId,
  type Process,
  type ProcessEvent,
  unreachable,
} from '../core/index.js';
import { advanceCommit, onAck } from './broadcast.js';
import {
  lookForLeader,
  onNotification,
  onOwnHistoryDurable,
  onVoterDown,
  onVoterUp,
  onVoteTimeout,
  startServer,
  winElection,
} from './election.js';
import { isElectionCause } from './election-causes.js';
import { onSnapshotTaken, takeSnapshotIfDue } from './extensions/snapshots.js';
import {
  isLeaderSilent,
  onCommit,
  onLeaderInfo,
  onNewLeader,
  onPing,
  onPropose,
  onSnap,
  onSnapshotInstalled,
  onSnapshotRejected,
  onSynchronize,
  sendDiscoveryRequest,
  startTickTimer,
} from './follower.js';
import { onAckEpoch, onFollowerInfo, onLeaderTick, tryStartSynchronization } from './leader.js';
import type { Propose, ServerMessage, ZabMessage } from './messages.js';
import { getLeadershipStatus, summarizeZabState } from './observe.js';
import type { ZabOptions } from './options.js';
import { recoverFromDisk } from './recovery.js';
import { onClientRequests } from './requests.js';
import type { ZabReason } from './rules.js';
import { createZabState, type FollowingRole, type LeadingRole, type ZabState } from './state.js';
import {
  betterCandidateTimerName,
  explain,
  prefer,
  resendVoteTimerName,
  tickTimerName,
  type ZabStepContext,
} from './step.js';

/**
 * The state machine of a ZAB server (Junqueira, Reed and Serafini, 2011), following ZooKeeper's
 * implementation.
 */
export const zabServer: Process<ZabState, ZabMessage, ZabOptions> = {
  create: createZabState,
  step,
  observe: summarizeZabState,
  leadershipStatus: getLeadershipStatus,
};

function step(state: ZabState, event: ProcessEvent<ZabMessage>): Effect<ZabMessage>[] {
  const current: ZabStepContext = { state, now: event.now, effects: [], ops: null };
  handle(current, event);
  return current.effects;
}

function handle(step: ZabStepContext, event: ProcessEvent<ZabMessage>): void {
  const { state } = step;
  const { role } = state;
  switch (event.type) {
    case 'start':
      recoverFromDisk(state, event.disk);
      return explain(step, startServer(step, event.disk));
    case 'deliver':
      // Ignore a SNAP message that arrives without snapshot data.
      if (event.message.type === 'snap' && event.snapshot === undefined) return;
      return addDecidingReason(step, onDeliver(step, event.from, event.message));
    case 'timeout':
      return onTimeout(step, event.timer);
    case 'persisted':
      markWritesDurable(state.durability, event.write);
      if (role.name === 'looking') return onOwnHistoryDurable(step, role);
      if (role.name !== 'leading') return;
      explain(step, startElectionIf(step, tryStartSynchronization(step, role)));
      return explain(step, advanceCommit(step, role));
    case 'executed':
      return onExecuted(step, event.outcomes);
    case 'queried':
      if (role.name === 'leading') respondWithReadResult(step, role, event.query, event.result);
      return;
    case 'peerUp':
      return onPeerUp(step, event.peer);
    case 'peerDown':
      return onPeerDown(step, event.peer);
    case 'snapshotTaken':
      return onSnapshotTaken(step);
    case 'snapshotInstalled':
      return onSnapshotInstalled(step);
    case 'snapshotRejected':
      return onSnapshotRejected(step);
    case 'snapshotSent':
      state.snapshotRecipients.splice(
        0,
        state.snapshotRecipients.length,
        ...state.snapshotRecipients.filter((to) => to !== event.to),
      );
      return;
    case 'clockJumped':
      // A jump of 0 means that the clock was resumed or changed speed.
      if (event.byMs > 0) onWakeFromSleep(step);
      return;
    // Requests arrive as messages from the client Process. ZAB detects failures with its own ticks.
    default:
      return;
  }
}

/** Starts an election if a handler's reason calls for one, and returns that reason. */
function startElectionIf<Reason extends ZabReason | null>(step: ZabStepContext, reason: Reason): Reason {
  if (isElectionCause(reason)) lookForLeader(step, reason);
  return reason;
}

function onExecuted(step: ZabStepContext, outcomes: readonly ApplyResult[]): void {
  const { state } = step;
  recordAppliedEntries(state, state.history, outcomes);
  if (state.role.name === 'leading') respondToAppliedWrites(step, state.role, outcomes);
  takeSnapshotIfDue(step);
}

/**
 * Restarts the failure detection timeouts after this node's machine has slept. Otherwise the node would
 * wrongly conclude that its peers had been silent.
 */
function onWakeFromSleep({ state: { role }, now }: ZabStepContext): void {
  if (role.name === 'looking') role.since = now;
  else if (role.name === 'following') role.lastMessageAt = now;
  else for (const follower of Object.values(role.followers)) follower.lastMessageAt = now;
}

function onPeerUp(step: ZabStepContext, peer: NodeId): void {
  const { voters, connectedVoters } = step.state;
  if (!voters.includes(peer) || connectedVoters.includes(peer)) return;
  connectedVoters.push(peer);
  onVoterUp(step, peer);
}

/**
 * Handles a lost link by discarding what this server knows about the peer: its vote, its leadership or its
 * progress as a follower.
 */
function onPeerDown(step: ZabStepContext, peer: NodeId): void {
  const { state } = step;
  const { connectedVoters, role } = state;
  if (connectedVoters.includes(peer)) connectedVoters.splice(connectedVoters.indexOf(peer), 1);
  if (role.name === 'looking') return onVoterDown(step, role, peer);
  if (role.name === 'following') {
    if (role.to === peer) explain(step, lookForLeader(step, { code: 'leader-gone', leader: peer }));
    return;
  }
  delete role.followers[peer];
  explain(step, startElectionIf(step, tryStartSynchronization(step, role)));
}

function onTimeout(step: ZabStepContext, timer: string): void {
  const { role } = step.state;
  if (role.name === 'looking') {
    if (timer === resendVoteTimerName) onVoteTimeout(step, role);
    else if (timer === betterCandidateTimerName && role.isSettling) explain(step, winElection(step, role));
  } else if (timer === tickTimerName) {
    if (role.name === 'leading') return explain(step, startElectionIf(step, onLeaderTick(step, role)));
    if (isLeaderSilent(step, role))
      return explain(step, lookForLeader(step, { code: 'leader-silent', leader: role.to }));
    sendDiscoveryRequest(step, role);
    startTickTimer(step);
  }
}

function onDeliver(step: ZabStepContext, from: NodeId, message: ZabMessage): ZabReason {
  const { voters } = step.state;
  switch (message.type) {
    case 'clientRequests':
      return isAuthorizedRequest(from, message, voters)
        ? onClientRequests(step, message)
        : { code: 'not-permitted' };
    case 'controlRequest':
    case 'clusterServers':
    case 'clientResponses':
      return { code: 'not-permitted' };
    default:
      return voters.includes(from) ? onServerMessage(step, from, message) : { code: 'not-permitted' };
  }
}

function onServerMessage(step: ZabStepContext, from: NodeId, message: ServerMessage): ZabReason {
  const { role } = step.state;
  if (message.type === 'notification') return onNotification(step, from, message);
  if (role.name === 'looking') return { code: 'still-looking' };
  if (role.name === 'leading') return startElectionIf(step, onFollowerMessage(step, role, from, message));
  if (role.to === from) return startElectionIf(step, onLeaderMessage(step, role, message));
  if (message.type === 'propose' && message.epoch < role.epoch)
    return onOlderProposal(step, role, from, message);
  return { code: 'not-my-leader', leader: role.to };
}

/** Ignores a former leader's proposal. Without that rule, it acts as if it still followed the sender, which is unsafe. */
function onOlderProposal(
  step: ZabStepContext,
  role: FollowingRole,
  from: NodeId,
  message: Propose,
): ZabReason {
  const { epoch } = message;
  const epochs = { epoch, promised: step.state.epochs.acceptedEpoch };
  if (!isRuleDisabled(step.state, 'reject-older-epochs')) return { code: 'older-proposal', ...epochs };
  const reason = onPropose(step, { ...role, to: from, epoch, phase: 'broadcast', round: 0 }, message);
  const isAcknowledged = reason.code === 'proposal-stored' || reason.code === 'proposal-known';
  return prefer(step, isAcknowledged ? { code: 'older-epoch-unchecked', ...epochs } : null, reason);
}

type FromFollower = Exclude<ServerMessage, { type: 'notification' }>;

function onFollowerMessage(
  step: ZabStepContext,
  role: LeadingRole,
  from: NodeId,
  message: FromFollower,
): ZabReason {
  if (message.type === 'followerInfo') return onFollowerInfo(step, role, from, message.acceptedEpoch);
  if (message.epoch !== role.epoch)
    return { code: 'other-epoch', epoch: message.epoch, ownEpoch: role.epoch };
  const follower = role.followers[from];
  // The link was interrupted and only the leader noticed, so treat the message as a new request to follow.
  if (follower === undefined)
    return prefer(step, { code: 'follower-unknown' }, onFollowerInfo(step, role, from, message.epoch));
  follower.lastMessageAt = step.now;
  if (message.type === 'ackEpoch') return onAckEpoch(step, role, follower, from, message);
  if (message.type === 'ack') return onAck(step, role, from, follower, message);
  return { code: 'wrong-role', isLeader: true };
}

/**
 * Handles a message from the leader. Except for LEADERINFO, messages are ignored unless they carry the
 * accepted epoch.
 */
function onLeaderMessage(step: ZabStepContext, role: FollowingRole, message: FromFollower): ZabReason {
  if (message.type === 'leaderInfo') {
    role.lastMessageAt = step.now;
    return onLeaderInfo(step, role, message);
  }
  if (message.type === 'followerInfo') return { code: 'wrong-role', isLeader: false };
  if (role.epoch === 0 || message.epoch !== role.epoch)
    return { code: 'other-epoch', epoch: message.epoch, ownEpoch: role.epoch };
  role.lastMessageAt = step.now;
  switch (message.type) {
    case 'synchronize':
      return onSynchronize(step, role, message);
    case 'snap':
      return onSnap(step, role, message);
    case 'propose':
      return onPropose(step, role, message);
    case 'newLeader':
      return onNewLeader(step, role, message);
    case 'commit':
      return onCommit(step, role, message);
    case 'ping':
      return onPing(step, role, message);
    case 'ackEpoch':
    case 'ack':
      return { code: 'wrong-role', isLeader: false };
    default:
      return unreachable(message);
  }
}
