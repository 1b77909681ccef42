import type { Index, Lease, NodeId, Observation, Standing } from '../../core/index.js';
import { countOpen } from '../client/index.js';
import { lastIndex } from './log.js';
import type { LeaderRole, RaftState } from './state.js';

export function standing({ role, currentTerm, leader }: RaftState): Standing {
  return { role: role.name, reign: currentTerm, leader };
}

/** Summarises a Raft server's state for display. */
export function observe(state: RaftState): Observation {
  const { role, log, configuration } = state;
  return {
    ...standing(state),
    firstIndex: log.offset + 1,
    lastIndex: lastIndex(log),
    commitIndex: state.commitIndex,
    appliedIndex: state.appliedIndex,
    logReigns: log.runs.map(([index, term]) => [index, term] as const),
    ...(role.name === 'candidate' || role.name === 'pre-candidate' ? { votes: { ...role.votes } } : {}),
    ...(role.name === 'leader' ? { progress: progressShown(role) } : {}),
    voters: configuration.voters,
    ...(configuration.incoming === null ? {} : { incoming: configuration.incoming }),
    learners: configuration.learners,
    ...(state.options.leaseReads ? { lease: leaseOf(state) } : {}),
    detail: {
      currentTerm: state.currentTerm,
      votedFor: state.votedFor,
      durableIndex: state.durability.durableIndex,
      snapshotIndex: state.snapshot?.index ?? 0,
      pendingRequests: role.name === 'leader' ? countOpen(role) : 0,
    },
  };
}

function leaseOf({ role, guard }: RaftState): Lease {
  const held = role.name === 'leader' ? role.lease.until : 0;
  return { heldUntilMs: held || null, grantedUntilMs: guard.until || null };
}

function progressShown(leader: LeaderRole): {
  readonly [node: NodeId]: { readonly match: Index; readonly next: Index };
} {
  return Object.fromEntries(
    Object.entries(leader.progress).map(([node, { matchIndex, nextIndex }]) => [
      node,
      { match: matchIndex, next: nextIndex },
    ]),
  );
}
