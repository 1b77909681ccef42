import { countUnansweredRequests } from '../common/client/index.js';
import { lastIndex } from '../common/log/index.js';
import { type LeadershipStatus, majority, type NodeId, type Observation } from '../core/index.js';
import { lastZxid } from './history.js';
import type { ZabState } from './state.js';
import { formatZxid } from './zxid.js';

/** Returns the server's role, leader and epoch. The epoch is `acceptedEpoch`, which never decreases. */
export function getLeadershipStatus({ role, epochs, leader }: ZabState): LeadershipStatus {
  return { role: roleOf(role), epoch: epochs.acceptedEpoch, leader };
}

function roleOf(role: ZabState['role']): string {
  if (role.name === 'leading') return role.phase === 'broadcast' ? 'leading' : 'prospective-leader';
  return role.name;
}

/** Summarises a ZAB server's state for display. */
export function summarizeZabState(state: ZabState): Observation {
  const { history, epochs, role } = state;
  const status = getLeadershipStatus(state);
  return {
    role: status.role,
    epoch: status.epoch,
    leader: status.leader,
    firstIndex: history.offset + 1,
    lastIndex: lastIndex(history),
    commitIndex: state.commitIndex,
    appliedIndex: state.appliedIndex,
    logEpochs: history.epochRuns.map(([index, epoch]) => [index, epoch] as const),
    ...observeVotes(state),
    ...(role.name === 'leading' ? { progress: observeProgress(role.followers) } : {}),
    detail: {
      phase: role.name === 'looking' ? 'election' : role.phase,
      acceptedEpoch: epochs.acceptedEpoch,
      currentEpoch: epochs.currentEpoch,
      lastZxid: formatZxid(lastZxid(history)),
      round: state.round,
      durableIndex: state.durability.durableIndex,
      snapshotIndex: state.snapshot?.index ?? 0,
      pendingRequests: role.name === 'leading' ? countUnansweredRequests(role) : 0,
    },
  };
}

/**
 * Returns the servers that support this server as leader, for display. Depending on the phase, they have
 * voted for it, promised its epoch or adopted its epoch.
 */
function observeVotes({ role, self, voters }: ZabState): Pick<Observation, 'votes' | 'votesNeeded'> {
  const votesNeeded = majority(voters.length);
  if (role.name === 'looking') {
    const alike = voters.filter((voter) => role.notifications[voter]?.vote?.leader === self);
    return role.vote?.leader === self ? { votes: yesVotes([self, ...alike]), votesNeeded } : {};
  }
  if (role.name === 'following' || role.phase === 'broadcast') return {};
  const isFollowed = role.phase === 'synchronization';
  const who = Object.entries(role.followers).filter(([, { isPromised, follows }]) =>
    isFollowed ? follows : isPromised,
  );
  return { votes: yesVotes([self, ...who.map(([node]) => node)]), votesNeeded };
}

function yesVotes(nodes: readonly NodeId[]): { readonly [node: NodeId]: 'yes' } {
  return Object.fromEntries(nodes.map((node) => [node, 'yes']));
}

function observeProgress(
  followers: Readonly<Record<NodeId, { readonly index: number; readonly next: number }>>,
): NonNullable<Observation['progress']> {
  return Object.fromEntries(
    Object.entries(followers).map(([node, { index, next }]) => [node, { match: index, next }]),
  );
}
