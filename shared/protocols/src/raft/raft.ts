import {
  type ClientRequests,
  isAuthorizedRequest,
  respondToAppliedWrites,
  respondWithReadResult,
  respondWithRetry,
} from '../common/client/index.js';
import { markWritesDurable, recordAppliedEntries, sendWhenDurable } from '../common/log/index.js';
import {
  type ApplyResult,
  addDecidingReason,
  type Effect,
  isRuleDisabled,
  mayAdoptPeerCounter,
  type NodeId,
  type Process,
  type ProcessEvent,
  type Removal,
  type WriteId,
} from '../core/index.js';
import { getAllVoters } from './configuration.js';
import {
  deferToUnknownCandidate,
  forgetLeader,
  onElectionTimeout,
  onHigherTerm,
  onOwnVotePersisted,
  onRequestPreVote,
  onRequestPreVoteResponse,
  onRequestVote,
  onRequestVoteResponse,
  onTimeoutNow,
  refuseDisruptiveCandidate,
} from './election.js';
import { getForwardingTarget, onControlRequest, sendClusterServers } from './extensions/control.js';
import {
  onInstallSnapshot,
  onSnapshotInstalled,
  onSnapshotRejected,
  onSnapshotTaken,
  takeSnapshotIfDue,
} from './extensions/snapshots.js';
import { onAppendEntries, stepDown } from './follower.js';
import {
  onAppendEntriesResponse,
  onClientRequests,
  onCommitNotificationTimeout,
  onHeartbeatTimeout,
  onInstallSnapshotResponse,
  onOwnLogWritePersisted,
  onPeerConnectionChange,
  onSnapshotSent,
} from './leader.js';
import type { RaftMessage, ServerMessage } from './messages.js';
import { getLeadershipStatus, summarizeRaftState } from './observe.js';
import type { RaftOptions } from './options.js';
import { recoverRaftState } from './recovery.js';
import type { RaftReason } from './rules.js';
import { createRaftState, type LeaderRole, type RaftState } from './state.js';
import {
  electionTimerName,
  explain,
  heartbeatTimerName,
  persistHardState,
  type RaftStepContext,
  resetElectionTimer,
  send,
} from './step.js';

/** The state machine of a Raft server. It runs on every voter and on every node that may become one. */
export const raftServer: Process<RaftState, RaftMessage, RaftOptions> = {
  create: createRaftState,
  step,
  observe: summarizeRaftState,
  leadershipStatus: getLeadershipStatus,
};

function step(state: RaftState, event: ProcessEvent<RaftMessage>): Effect<RaftMessage>[] {
  const current: RaftStepContext = { state, now: event.now, effects: [], ops: null };
  handle(current, event);
  return current.effects;
}

function handle(step: RaftStepContext, event: ProcessEvent<RaftMessage>): void {
  const { state } = step;
  const { role } = state;
  switch (event.type) {
    case 'start':
      recoverRaftState(state, event.disk);
      // A situation may have put a vote on the disk. The node keeps to it, but only until it restarts.
      if (state.votedFor !== null && isRuleDisabled(state, 'save-vote')) persistHardState(step);
      return resetElectionTimer(step, state.currentTerm === 0 && !event.disk.wasLost);
    case 'deliver':
      // Ignore an InstallSnapshot message that arrives without snapshot data.
      if (event.message.type === 'installSnapshot' && event.snapshot === undefined) return;
      return addDecidingReason(step, onDeliver(step, event.from, event.message));
    case 'timeout':
      return onTimeout(step, event.timer, event.removal);
    case 'persisted':
      return onPersisted(step, event.write);
    case 'executed':
      return onExecuted(step, event.outcomes);
    case 'queried':
      if (role.name === 'leader') respondWithReadResult(step, role, event.query, event.result);
      return;
    case 'peerUp':
    case 'peerDown':
      if (role.name !== 'leader') return onLinkChange(state, event.peer, event.type === 'peerUp');
      if (isTrackedFollower(role, event.peer))
        onPeerConnectionChange(step, role, event.peer, event.type === 'peerUp');
      return;
    case 'snapshotTaken':
      return onSnapshotTaken(step);
    case 'snapshotInstalled':
      return onSnapshotInstalled(step);
    case 'snapshotRejected':
      return onSnapshotRejected(step);
    case 'snapshotSent':
      if (role.name === 'leader' && isTrackedFollower(role, event.to))
        onSnapshotSent(step, role, event.to, event.ok);
      return;
    case 'clockJumped':
      // A jump of 0 means that the clock was resumed or changed speed.
      if (event.byMs > 0) onWakeFromSleep(step, event.byMs);
      return;
    // Requests arrive as messages from the client Process. Raft detects failures with its own timers.
    case 'speedChanged':
    case 'propose':
    case 'read':
    case 'control':
    case 'suspect':
    case 'trust':
    case 'connectFailed':
      return;
  }
}

/**
 * Forgets the leader after this node's device has slept for `sleptMs`. A leader steps down, unless the sleep was
 * shorter than an election timeout.
 */
function onWakeFromSleep(step: RaftStepContext, sleptMs: number): void {
  const { role, options } = step.state;
  if (role.name === 'leader') {
    if (sleptMs < options.electionTimeoutMinMs) return;
    stepDown(step, 'clock-jumped');
  }
  forgetLeader(step);
}

/**
 * Forgets the leader when its link goes down, so that requests are not forwarded to it. Its next heartbeat
 * restores it.
 */
function onLinkChange(state: RaftState, peer: NodeId, isUp: boolean): void {
  if (!isUp && state.leader === peer) state.leader = null;
}

function isTrackedFollower(leader: LeaderRole, node: NodeId): boolean {
  return leader.others.includes(node);
}

function onTimeout(step: RaftStepContext, timer: string, removal?: Removal): void {
  const { role } = step.state;
  if (timer === electionTimerName) return onElectionTimeout(step, removal);
  // A timer can still fire if it was cancelled just as it became due.
  if (role.name !== 'leader') return;
  if (timer === heartbeatTimerName) onHeartbeatTimeout(step, role);
  else onCommitNotificationTimeout(step, role);
}

function onExecuted(step: RaftStepContext, outcomes: readonly ApplyResult[]): void {
  const { state } = step;
  recordAppliedEntries(state, state.log, outcomes);
  if (state.role.name === 'leader') respondToAppliedWrites(step, state.role, outcomes);
  takeSnapshotIfDue(step);
}

function onPersisted(step: RaftStepContext, write: WriteId): void {
  const { state } = step;
  markWritesDurable(state.durability, write);
  const { role } = state;
  if (role.name === 'candidate') onOwnVotePersisted(step, role, write);
  else if (role.name === 'leader') onOwnLogWritePersisted(step, role);
}

function onDeliver(step: RaftStepContext, from: NodeId, message: RaftMessage): RaftReason {
  switch (message.type) {
    case 'clientRequests':
    case 'controlRequest':
      if (!isAuthorizedRequest(from, message, getAllVoters(step.state.configuration)))
        return { code: 'not-permitted' };
      return message.type === 'clientRequests' ? onRequests(step, message) : onControlRequest(step, message);
    // These messages are for the client Process.
    case 'clientResponses':
    case 'clusterServers':
      return { code: 'not-permitted' };
    default:
      // Accept messages from any server, because the leader or a candidate may not be in this node's
      // configuration yet (section 6).
      return onServerMessage(step, from, message);
  }
}

/** Applies the term rules of section 5.1 to a message, then dispatches it by type. */
function onServerMessage(step: RaftStepContext, from: NodeId, message: ServerMessage): RaftReason {
  const { state } = step;
  // Neither a PreVote request nor a disruptive candidate may increase the term.
  if (message.type === 'requestPreVote') return onRequestPreVote(step, from, message);
  if (!mayAdoptPeerCounter(state, message.term, state.currentTerm))
    return { code: 'counter-too-high', counter: message.term, own: state.currentTerm };
  const refusal = refuseDisruptiveCandidate(step, from, message);
  if (refusal !== null) return refusal;
  if (message.type === 'requestVote') deferToUnknownCandidate(step, from, message);
  if (message.term > state.currentTerm) {
    const adopted = onHigherTerm(step, from, message.term);
    // A response with a higher term answers a request that this node has now abandoned.
    if (isResponse(message)) return adopted;
    explain(step, adopted);
  }
  // Nodes with lower terms also grant pre-votes, so the response is matched by `requestTerm` instead.
  if (message.type === 'requestPreVoteResponse') return onRequestPreVoteResponse(step, from, message);
  if (message.term < state.currentTerm) return onStaleTerm(step, from, message);
  const { role } = state;
  switch (message.type) {
    case 'requestVote':
      return onRequestVote(step, from, message);
    case 'requestVoteResponse':
      return onRequestVoteResponse(step, from, message);
    case 'timeoutNow':
      return onTimeoutNow(step, from);
    case 'appendEntries':
      return onAppendEntries(step, from, message);
    case 'installSnapshot':
      return onInstallSnapshot(step, from, message);
    case 'appendEntriesResponse':
    case 'installSnapshotResponse':
      if (role.name !== 'leader') return { code: 'not-leader', role: role.name };
      if (!isTrackedFollower(role, from)) return { code: 'not-a-member' };
      return message.type === 'appendEntriesResponse'
        ? onAppendEntriesResponse(step, role, from, message)
        : onInstallSnapshotResponse(step, role, from, message);
  }
}

function isResponse({ type }: ServerMessage): boolean {
  return type.endsWith('Response');
}

/** Rejects a request with a stale term (section 5.1). The term in the response makes the sender step down. */
function onStaleTerm(step: RaftStepContext, from: NodeId, message: ServerMessage): RaftReason {
  const { currentTerm: term, log } = step.state;
  const terms = { term: message.term, ownTerm: term };
  switch (message.type) {
    case 'requestVote':
      sendWhenDurable(step, from, { type: 'requestVoteResponse', term, voteGranted: false });
      break;
    case 'appendEntries': {
      const { prevLogIndex } = message;
      const conflict = { conflictTerm: null, conflictIndex: log.offset + 1 };
      const rejection = {
        type: 'appendEntriesResponse',
        success: false,
        prevLogIndex,
        ...conflict,
        // The sender may lead this term by now, and would count an old round as a reply to its current one.
        round: 0,
      } as const;
      sendWhenDurable(step, from, { ...rejection, term });
      break;
    }
    case 'installSnapshot':
      sendWhenDurable(step, from, { type: 'installSnapshotResponse', term, matchIndex: 0 });
      break;
    default:
      return { code: 'stale-response', ...terms };
  }
  return { code: 'stale-request', ...terms };
}

/**
 * Handles client requests on the leader. A follower forwards them, or asks the client to retry (dissertation
 * 6.2).
 */
function onRequests(step: RaftStepContext, message: ClientRequests): RaftReason {
  const { role } = step.state;
  const { client, hops, requests, configuration } = message;
  sendClusterServers(step, client, configuration);
  if (role.name === 'leader') return onClientRequests(step, role, message);
  const leader = getForwardingTarget(step.state, hops);
  if (leader === null) {
    respondWithRetry(step, client, requests);
    return { code: 'request-returned', leader: step.state.leader };
  }
  send(step, leader, { ...message, hops: hops + 1 });
  return { code: 'request-forwarded', leader };
}
