import { notifyLocalClientOfLeader } from '../common/client/index.js';
import { addTraceNote, type Index, kthLargest, majority, type NodeId } from '../core/index.js';
import { confirmReadPingRound, startReadPingRound } from './extensions/reads.js';
import type { Ack } from './messages.js';
import { replicateToFollower, updateFollowerProgress } from './replication.js';
import type { FollowerProgress, LeadingRole, ZabState } from './state.js';
import { commitUpTo, send, type ZabStepContext } from './step.js';

export function onAck(
  step: ZabStepContext,
  role: LeadingRole,
  from: NodeId,
  follower: FollowerProgress,
  message: Ack,
): void {
  updateFollowerProgress(step, role, from, follower, message);
  advanceCommit(step, role);
  replicateToFollower(step, role, from, follower);
  confirmReadPingRound(step, role);
}

/**
 * Commits the transactions that a quorum of servers has stored on disk. Only servers that have adopted the
 * leader's epoch count. The leader starts serving clients once the history that it inherited is committed.
 */
export function advanceCommit(step: ZabStepContext, role: LeadingRole): void {
  const { state } = step;
  if (role.phase === 'discovery') return;
  const ackedBy = (node: NodeId): Index => ackedIndex(state, role, node);
  const index = kthLargest(state.voters.map(ackedBy), majority(state.voters.length));
  const holders = state.voters.filter((voter) => ackedBy(voter) >= index).join(' ');
  if (role.phase === 'synchronization') {
    if (index < role.initialIndex) return;
    role.phase = 'broadcast';
    state.leader = state.self;
    state.candidacyBackoff = { times: 0, untilMs: 0 };
    addTraceNote(step, 'established', { epoch: role.epoch, holders });
    notifyLocalClientOfLeader(step);
  }
  if (index > state.commitIndex) {
    addTraceNote(step, 'committed', { first: state.commitIndex + 1, last: index, term: role.epoch, holders });
    commitUpTo(step, index);
    sendCommit(step, role);
  }
  startReadPingRound(step, role);
}

/**
 * Returns the index that a server has durably acknowledged in this epoch, or -1 if it is not known to have
 * adopted the epoch.
 */
function ackedIndex({ self, durability }: ZabState, { followers }: LeadingRole, node: NodeId): Index {
  if (node === self)
    return durability.hardStateWrite <= durability.durableWrite ? durability.durableIndex : -1;
  const follower = followers[node];
  return follower?.follows === true ? follower.index : -1;
}

/**
 * Sends the commit index to every follower that is receiving proposals. A lost message does no harm,
 * because the next one supersedes it.
 */
function sendCommit(step: ZabStepContext, role: LeadingRole): void {
  const { commitIndex: index } = step.state;
  for (const [node, { isSynchronizing }] of Object.entries(role.followers)) {
    if (isSynchronizing) send(step, node, { type: 'commit', epoch: role.epoch, index });
  }
}
