import { type ClusterConfigurationId, isNewerConfiguration } from '../../common/client/index.js';
import { addTraceNote, isRuleDisabled, type NodeId } from '../../core/index.js';
import {
  areSameNodes,
  type Configuration,
  createConfiguration,
  getReplicationTargets,
  isQuorum,
  isVoter,
} from '../configuration.js';
import * as logs from '../log.js';
import { getFollowerProgress, getReplicatedIndex, isRecentlyActive } from '../progress.js';
import {
  appendAsLeader,
  ensureEntryOfCurrentTerm,
  replicateToAllFollowers,
  sendHeartbeat,
  syncProgressWithConfiguration,
} from '../replication.js';
import { addAdminRequester, respondToAdminRequest } from '../requests.js';
import type { AdminRequestId, CatchUpProgress, LeaderRole, Reconfiguration } from '../state.js';
import type { RaftStepContext } from '../step.js';
import { getLatestConfiguration } from './configuration-history.js';
import { confirmReadIndexRound } from './reads.js';
import { handOverLeadership } from './transfer.js';

/**
 * Starts changing the voters to `target` by joint consensus (Raft paper, section 6). New servers first catch
 * up as non-voting learners.
 *
 * `known` is the latest configuration that the requester has seen. If it is outdated, the requester must
 * retry, so that a delayed request cannot undo a later change.
 */
export function onReconfigure(
  step: RaftStepContext,
  leader: LeaderRole,
  requester: AdminRequestId,
  target: readonly NodeId[],
  known: ClusterConfigurationId,
): void {
  const { state, now } = step;
  const { change } = leader;
  // A quorum size is chosen for one number of voters.
  if (state.options.quorumSize > 0) return respondToAdminRequest(step, [requester], 'unsupported');
  const pendingTarget = change?.target ?? state.configuration.incoming;
  if (leader.transfer !== null) return respondToAdminRequest(step, [requester], 'busy');
  const isOther = pendingTarget !== null && !areSameNodes(pendingTarget, target);
  if (isOther && !canCancelChange(state.configuration, target)) {
    return respondToAdminRequest(step, [requester], 'change-in-progress');
  }
  if (change !== null && !isOther) {
    if (!addAdminRequester(change.requesters, requester)) respondToAdminRequest(step, [requester], 'busy');
    return;
  }
  if (isNewerConfiguration(getLatestConfiguration(state), known))
    return respondToAdminRequest(step, [requester], 'retry');
  if (change !== null) return abortChange(step, leader, change, [requester]);
  const deadlineAt = now + state.options.catchUpTimeoutMs;
  leader.change = { target, requesters: [requester], newcomers: null, deadlineAt };
  advanceReconfiguration(step, leader);
}

/**
 * Returns whether a request cancels the membership change in progress. It does if `target` equals the current
 * voters and joint consensus has not begun.
 */
function canCancelChange({ voters, incoming }: Configuration, target: readonly NodeId[]): boolean {
  return incoming === null && areSameNodes(voters, target);
}

/**
 * Performs the next step of a membership change, if any. It does nothing until both the previous
 * configuration and an entry of the leader's own term are committed.
 */
export function advanceReconfiguration(step: RaftStepContext, leader: LeaderRole): void {
  const { state } = step;
  const { configuration, commitIndex, currentTerm, log, self } = state;
  if (isChangeUnfinished(step, leader)) ensureEntryOfCurrentTerm(step, leader);
  if (leader.transfer !== null || getLatestConfiguration(state).index > commitIndex) return;
  if (logs.getTermAtIndex(log, commitIndex) !== currentTerm) return;
  releaseRemovedServers(step, leader);
  if (configuration.incoming !== null) return leaveJoint(step, leader, configuration.incoming);
  finishIfReached(step, leader);
  // A leader that is no longer a voter hands over before it handles any further change.
  if (!isVoter(configuration, self)) handOverLeadership(step, leader);
  else if (leader.change !== null) advanceTowardsTarget(step, leader, leader.change);
}

/** Returns whether a membership change has steps left, including a change that an earlier leader began. */
function isChangeUnfinished({ state }: RaftStepContext, { change }: LeaderRole): boolean {
  const { index, configuration } = getLatestConfiguration(state);
  return change !== null || configuration.incoming !== null || index > state.commitIndex;
}

function finishIfReached(step: RaftStepContext, leader: LeaderRole): void {
  const { voters, learners } = step.state.configuration;
  const { change } = leader;
  if (change === null || learners.length > 0 || !areSameNodes(voters, change.target)) return;
  leader.change = null;
  respondToAdminRequest(step, change.requesters, 'done');
}

/** Appends C_new after C_old,new is committed, even if an earlier leader began the change. */
function leaveJoint(step: RaftStepContext, leader: LeaderRole, voters: readonly NodeId[]): void {
  addTraceNote(step, 'configuration-entered', { voters: voters.join(' ') });
  appendConfiguration(step, leader, { voters, incoming: null, learners: [] });
}

function advanceTowardsTarget(step: RaftStepContext, leader: LeaderRole, change: Reconfiguration): void {
  const { state } = step;
  const { voters, learners } = state.configuration;
  const { target } = change;
  const newcomers = target.filter((node) => !voters.includes(node));
  if (!newcomers.every((node) => learners.includes(node))) {
    addTraceNote(step, 'learners-added', { learners: newcomers.join(' ') });
    return appendConfiguration(step, leader, { voters, incoming: null, learners: newcomers });
  }
  // The voters already match, so only the learners of an earlier attempt remain to be removed.
  if (areSameNodes(voters, target)) return leaveJoint(step, leader, voters);
  change.newcomers ??= newcomers.map((node) => beginCatchUp(step, node));
  if (nodesBlockingChange(step, leader, change).length > 0) return;
  if (isRuleDisabled(state, 'joint-consensus')) return leaveJoint(step, leader, target);
  addTraceNote(step, 'joint-entered', { voters: voters.join(' '), incoming: target.join(' ') });
  appendConfiguration(step, leader, { voters, incoming: target, learners: [] });
}

/**
 * Returns the servers that a membership change is waiting for. Every added server must be caught up and
 * responsive, and a majority of the new voters must be responsive. Starting joint consensus without them
 * could leave the cluster with no quorum.
 */
function nodesBlockingChange(
  step: RaftStepContext,
  leader: LeaderRole,
  { target, newcomers }: Reconfiguration,
): readonly NodeId[] {
  const { self, options } = step.state;
  // A new leader initially treats all followers as active, so also require an actual acknowledgement.
  const isResponsive = (node: NodeId): boolean =>
    node === self || ((leader.progress[node]?.matchIndex ?? 0) > 0 && isRecentlyActive(step, leader, node));
  const learning = (newcomers ?? []).filter(({ node, isCaughtUp }) => !isCaughtUp || !isResponsive(node));
  if (learning.length > 0) return learning.map(({ node }) => node);
  return isQuorum({ configuration: createConfiguration(target), options }, isResponsive)
    ? []
    : target.filter((node) => !isResponsive(node));
}

/**
 * Appends a cluster configuration to the leader's log, where it takes effect immediately. Removed servers
 * keep receiving entries until it commits, so that they learn of their removal.
 */
function appendConfiguration(step: RaftStepContext, leader: LeaderRole, configuration: Configuration): void {
  const { currentTerm: term } = step.state;
  appendAsLeader(step, leader, [{ term, kind: 'configuration', configuration }]);
  syncProgressWithConfiguration(step, leader, leader.others);
  replicateToAllFollowers(step, leader);
  confirmReadIndexRound(step, leader);
}

/**
 * Sends removed servers one last heartbeat to show that their removal is committed, which stops them from
 * starting elections.
 */
function releaseRemovedServers(step: RaftStepContext, leader: LeaderRole): void {
  const { configuration, self } = step.state;
  const members = getReplicationTargets(configuration, self);
  const leaving = leader.others.filter((node) => !members.includes(node));
  if (leaving.length === 0) return;
  for (const node of leaving) sendHeartbeat(step, leader, node);
  syncProgressWithConfiguration(step, leader);
}

function beginCatchUp({ state, now }: RaftStepContext, node: NodeId): CatchUpProgress {
  return { node, round: 1, roundStartedAt: now, roundEnd: logs.lastIndex(state.log), isCaughtUp: false };
}

/**
 * Updates a new non-voting server's catch-up progress after it acknowledges entries. It has caught up once it
 * completes one round of replication within an election timeout (Raft dissertation, section 4.2.1).
 */
export function advanceLearnerCatchUp(step: RaftStepContext, leader: LeaderRole, node: NodeId): void {
  const { state, now } = step;
  const { change } = leader;
  const catchUp = change?.newcomers?.find((newcomer) => newcomer.node === node);
  if (change === null || catchUp === undefined || catchUp.isCaughtUp) return;
  if (getReplicatedIndex(getFollowerProgress(leader, node)) < catchUp.roundEnd) return;
  const { options } = state;
  if (now - catchUp.roundStartedAt <= options.electionTimeoutMinMs) {
    catchUp.isCaughtUp = true;
    addTraceNote(step, 'learner-caught-up', { node, round: catchUp.round });
    advanceReconfiguration(step, leader);
  } else if (catchUp.round < options.catchUpRoundsMax) {
    catchUp.round += 1;
    catchUp.roundStartedAt = now;
    catchUp.roundEnd = logs.lastIndex(state.log);
  } else abortSlowChange(step, leader, change, [node]);
}

/**
 * Advances the current reconfiguration on each heartbeat, and aborts it if its catch-up deadline has passed.
 */
export function advanceOrAbortReconfiguration(step: RaftStepContext, leader: LeaderRole): void {
  const { change } = leader;
  const { voters, incoming } = step.state.configuration;
  const isLate = change !== null && step.now >= change.deadlineAt;
  if (isLate && incoming === null && !areSameNodes(voters, change.target)) {
    const missing = nodesBlockingChange(step, leader, change);
    if (missing.length > 0) return abortSlowChange(step, leader, change, missing);
  }
  advanceReconfiguration(step, leader);
}

function abortSlowChange(
  step: RaftStepContext,
  leader: LeaderRole,
  change: Reconfiguration,
  missing: readonly NodeId[],
): void {
  addTraceNote(step, 'learner-too-slow', { nodes: missing.join(' ') });
  abortChange(step, leader, change, []);
}

/**
 * Aborts a reconfiguration: keeps the current voters and removes the learners. Otherwise a dead server would
 * block all later changes.
 */
function abortChange(
  step: RaftStepContext,
  leader: LeaderRole,
  { requesters, deadlineAt }: Reconfiguration,
  nextRequesters: AdminRequestId[],
): void {
  const { voters } = step.state.configuration;
  respondToAdminRequest(step, requesters, 'not-caught-up');
  leader.change = { target: voters, requesters: nextRequesters, newcomers: null, deadlineAt };
  advanceReconfiguration(step, leader);
}
