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
  type NodeId,
  type Process,
  type ProcessEvent,
  unreachable,
} from '../core/index.js';
import { onAccept, onHeartbeat, onPrepare, resetElectionTimer } from './acceptor.js';
import {
  blockElectionsForLeaseDuration,
  changeClockSpeed,
  endLease,
  noLeaseGrant,
} from './extensions/lease.js';
import { onAccepted, onClientRequests, onHeartbeatAck, onHeartbeatTimeout } from './leader.js';
import {
  applyChosenValues,
  onFetch,
  onLearn,
  onSnapshot,
  onSnapshotInstalled,
  onSnapshotTaken,
  takeSnapshotIfDue,
} from './learner.js';
import type { MultiPaxosMessage, ServerMessage } from './messages.js';
import { getLeadershipStatus, summarizeMultiPaxosState } from './observe.js';
import type { MultiPaxosOptions } from './options.js';
import { becomeLeaderIfMajorityPromised, onPromise, onRefused, startBallot } from './proposer.js';
import { recoverMultiPaxosState } from './recovery.js';
import type { MultiPaxosReason } from './rules.js';
import {
  createState,
  electionTimerName,
  explain,
  heartbeatTimerName,
  type MultiPaxosState,
  type MultiPaxosStepContext,
} from './state.js';

/**
 * The state machine of a Multi-Paxos server. It acts as proposer, acceptor and learner, and these roles
 * exchange messages even within one node.
 */
export const multiPaxosServer: Process<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> = {
  create: createState,
  step,
  observe: summarizeMultiPaxosState,
  leadershipStatus: getLeadershipStatus,
};

function step(state: MultiPaxosState, event: ProcessEvent<MultiPaxosMessage>): Effect<MultiPaxosMessage>[] {
  const current: MultiPaxosStepContext = { state, now: event.now, effects: [], ops: null };
  handle(current, event);
  return current.effects;
}

function handle(step: MultiPaxosStepContext, event: ProcessEvent<MultiPaxosMessage>): void {
  const { state } = step;
  const { role } = state;
  switch (event.type) {
    case 'start':
      recoverMultiPaxosState(state, event.disk);
      applyChosenValues(step);
      // A server that has never promised a ballot has granted no lease.
      if (state.options.fastElections && state.promised === 0 && !event.disk.wasLost)
        return resetElectionTimer(step, true);
      blockElectionsForLeaseDuration(state, event.now, null);
      return resetElectionTimer(step);
    case 'deliver':
      // Ignore a snapshot message that arrives without snapshot data.
      if (event.message.type === 'snapshot' && event.snapshot === undefined) return;
      return addDecidingReason(step, onDeliver(step, event.from, event.message));
    case 'timeout':
      return onTimeout(step, event.timer);
    case 'persisted':
      return markWritesDurable(state.durability, event.write);
    case 'executed':
      return onExecuted(step, event.outcomes);
    case 'queried':
      if (role.name === 'leading') respondWithReadResult(step, role, event.query, event.result);
      return;
    case 'peerDown':
      return onLeaderLinkDown(step, event.peer);
    case 'speedChanged':
      return changeClockSpeed(state, event.now, event.speed, event.isPaused);
    case 'clockJumped':
      return onClockJumped(step, event.byMs);
    case 'snapshotTaken':
      return onSnapshotTaken(step);
    case 'snapshotInstalled':
      return onSnapshotInstalled(step);
    case 'snapshotRejected':
      state.installing = null;
      return;
    case 'snapshotSent':
      state.snapshotRecipients.splice(
        0,
        state.snapshotRecipients.length,
        ...state.snapshotRecipients.filter((to) => to !== event.to),
      );
      return;
    // Requests arrive as messages from the client Process.
    default:
      return;
  }
}

function onTimeout(step: MultiPaxosStepContext, timer: string): void {
  const { role } = step.state;
  if (role.name === 'leading') {
    if (timer === heartbeatTimerName) onHeartbeatTimeout(step, role);
  } else if (timer === electionTimerName) {
    explain(step, { code: 'election-timeout', wasPreparing: role.name === 'preparing' });
    startBallot(step);
  }
}

/**
 * Keeps leases safe after this node's clock has jumped, which makes its lease timing unreliable. A leader
 * ends its lease, and a follower delays elections. `byMs` is how long the device slept, or 0 after a pause or
 * a change of clock speed. A follower receives no heartbeats while it sleeps, so it restarts its timer.
 */
function onClockJumped(step: MultiPaxosStepContext, byMs: number): void {
  const { state, now } = step;
  const { role, grant, options } = state;
  if (byMs > 0) blockElectionsForLeaseDuration(state, now, grant.holder);
  if (role.name === 'leading') endLease(role.lease);
  else if (byMs > 0 || options.leaseReads) resetElectionTimer(step);
}

function onExecuted(step: MultiPaxosStepContext, outcomes: readonly ApplyResult[]): void {
  const { state } = step;
  recordAppliedEntries(state, state.log, outcomes);
  if (state.role.name === 'leading') respondToAppliedWrites(step, state.role, outcomes);
  takeSnapshotIfDue(step);
}

function onDeliver(step: MultiPaxosStepContext, from: NodeId, message: MultiPaxosMessage): MultiPaxosReason {
  switch (message.type) {
    case 'clientRequests':
      if (!isAuthorizedRequest(from, message, step.state.voters)) return { code: 'not-permitted' };
      return onClientRequests(step, message);
    case 'controlRequest':
    case 'clusterServers':
    case 'clientResponses':
      return { code: 'not-permitted' };
    default:
      if (!step.state.voters.includes(from)) return { code: 'not-permitted' };
      return onServerMessage(step, from, message);
  }
}

function onServerMessage(
  step: MultiPaxosStepContext,
  from: NodeId,
  message: ServerMessage,
): MultiPaxosReason {
  const { role } = step.state;
  switch (message.type) {
    case 'prepare':
      return onPrepare(step, from, message);
    case 'accept':
      return onAccept(step, from, message);
    case 'heartbeat':
      return onHeartbeat(step, from, message);
    case 'promise':
      return onPromise(step, from, message);
    case 'accepted':
      return onAccepted(step, from, message);
    case 'heartbeatAck':
      return onHeartbeatAck(step, from, message);
    case 'refused':
      return onRefused(step, message);
    case 'fetch':
      return onFetch(step, from, message);
    // A leader already has everything chosen under earlier ballots. A late response to an earlier fetch must
    // not overwrite its open slots.
    case 'learn': {
      if (role.name === 'leading') return { code: 'already-leading' };
      const reason = onLearn(step, from, message);
      if (role.name === 'preparing') explain(step, becomeLeaderIfMajorityPromised(step, role));
      return reason;
    }
    case 'snapshot':
      return role.name === 'leading' ? { code: 'already-leading' } : onSnapshot(step, message);
    default:
      return unreachable(message);
  }
}

/**
 * Forgets the leader when the link to it goes down. If lease reads are on, this server still honours the
 * leader's lease, because the leader may still be serving reads.
 */
function onLeaderLinkDown({ state }: MultiPaxosStepContext, peer: NodeId): void {
  if (state.leader === peer) state.leader = null;
  if (!state.options.leaseReads && state.grant.holder === peer) state.grant = noLeaseGrant;
}
