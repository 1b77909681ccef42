import { countUnansweredRequests } from '../common/client/index.js';
import type { Index, LeadershipStatus, NodeId, Observation } from '../core/index.js';
import { lastIndex } from './log.js';
import { entryDigest } from './manifest.js';
import type { LeaderRole, RaftState } from './state.js';

export function getLeadershipStatus({ role, currentTerm, leader }: RaftState): LeadershipStatus {
  return { role: role.name, epoch: currentTerm, leader };
}

/** Summarises a Raft server's state for display. */
export function summarizeRaftState(state: RaftState): Observation {
  const { role, log, configuration } = state;
  const last = log.entries.at(-1);
  const status = getLeadershipStatus(state);
  return {
    role: status.role,
    epoch: status.epoch,
    leader: status.leader,
    firstIndex: log.offset + 1,
    lastIndex: lastIndex(log),
    commitIndex: state.commitIndex,
    appliedIndex: state.appliedIndex,
    logEpochs: log.epochRuns.map(([index, term]) => [index, term] as const),
    ...(last === undefined ? {} : { lastEntryDigest: entryDigest(last) }),
    ...(role.name === 'candidate' || role.name === 'pre-candidate' ? { votes: { ...role.votes } } : {}),
    ...(role.name === 'leader' ? { progress: observeProgress(role) } : {}),
    voters: configuration.voters,
    ...(configuration.incoming === null ? {} : { incoming: configuration.incoming }),
    learners: configuration.learners,
    detail: {
      currentTerm: state.currentTerm,
      votedFor: state.votedFor,
      durableIndex: state.durability.durableIndex,
      snapshotIndex: state.snapshot?.index ?? 0,
      pendingRequests: role.name === 'leader' ? countUnansweredRequests(role) : 0,
    },
  };
}

function observeProgress(leader: LeaderRole): {
  readonly [node: NodeId]: { readonly match: Index; readonly next: Index };
} {
  return Object.fromEntries(
    Object.entries(leader.progress)
      .filter(([node]) => leader.others.includes(node))
      .map(([node, { matchIndex, nextIndex }]) => [node, { match: matchIndex, next: nextIndex }]),
  );
}
