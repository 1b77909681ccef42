import { type Index, kthLargest, majority, type NodeId, note } from '../../core/index.js';
import { notifyLocalClientOfLeader } from '../client/index.js';
import type { Ack } from './messages.js';
import { learners } from './observers.js';
import { confirmRound, startRound } from './reads.js';
import { onProgress, replicateTo } from './replication.js';
import type { FollowerProgress, LeadingRole, ZabState } from './state.js';
import { commitUpTo, type Step, send } from './step.js';

export function onAck(
  step: Step,
  role: LeadingRole,
  from: NodeId,
  follower: FollowerProgress,
  message: Ack,
): void {
  onProgress(step, role, from, follower, message);
  advanceCommit(step, role);
  replicateTo(step, role, from, follower);
  confirmRound(step, role);
}

/**
 * Commits the transactions that are durable on a quorum of servers that have adopted this epoch. Other copies
 * do not count, because the next leader could be elected without them. Committing the epoch's initial history
 * establishes the leader.
 */
export function advanceCommit(step: Step, role: LeadingRole): void {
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
    note(step, 'established', { epoch: role.epoch, holders });
    notifyLocalClientOfLeader(step);
  }
  if (index > state.commitIndex) {
    note(step, 'committed', { first: state.commitIndex + 1, last: index, term: role.epoch, holders });
    commitUpTo(step, index);
    sendCommit(step, role);
  }
  startRound(step, role);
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
 * Sends the commit index to all synchronizing followers and observers. The index is cumulative, so a missed
 * message does no harm.
 */
function sendCommit(step: Step, role: LeadingRole): void {
  const { commitIndex: index } = step.state;
  for (const [node, { isSynchronizing }] of learners(role)) {
    if (isSynchronizing) send(step, node, { type: 'commit', epoch: role.epoch, index });
  }
}
