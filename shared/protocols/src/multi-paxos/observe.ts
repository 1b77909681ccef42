import { countUnansweredRequests } from '../common/client/index.js';
import { lastIndex } from '../common/log/index.js';
import {
  type LeadershipStatus,
  type LeaseStatus,
  majority,
  maxShownSequenceNumbers,
  type Observation,
} from '../core/index.js';
import type { MultiPaxosState } from './state.js';

/** Returns the server's role, leader and ballot. The ballot is its highest promise, which never decreases. */
export function getLeadershipStatus({ role, promised, leader }: MultiPaxosState): LeadershipStatus {
  return { role: role.name, epoch: promised, leader };
}

/** Summarises a Multi-Paxos server for display. The log shown contains only chosen values. */
export function summarizeMultiPaxosState(state: MultiPaxosState): Observation {
  const { log, role, accepted, voters } = state;
  // Integer keys are enumerated in ascending order.
  const open = Object.entries(accepted).slice(0, maxShownSequenceNumbers);
  const status = getLeadershipStatus(state);
  return {
    role: status.role,
    epoch: status.epoch,
    leader: status.leader,
    firstIndex: log.offset + 1,
    lastIndex: lastIndex(log),
    commitIndex: state.commitIndex,
    appliedIndex: state.appliedIndex,
    logEpochs: log.epochRuns.map(([index, ballot]) => [index, ballot] as const),
    ...(role.name === 'preparing'
      ? {
          votes: Object.fromEntries(Object.keys(role.promises).map((node) => [node, 'yes' as const])),
          votesNeeded: majority(voters.length),
        }
      : {}),
    accepted: open.map(([slot, { ballot }]) => [Number(slot), ballot] as const),
    ...(state.options.leaseReads ? { lease: leaseOf(state) } : {}),
    detail: {
      promised: state.promised,
      accepted: Object.keys(accepted).length,
      durableIndex: state.durability.durableIndex,
      snapshotIndex: state.snapshot?.index ?? 0,
      pendingRequests: role.name === 'leading' ? countUnansweredRequests(role) : 0,
    },
  };
}

function leaseOf({ role, grant }: MultiPaxosState): LeaseStatus {
  const held = role.name === 'leading' ? role.lease.until : 0;
  return { heldUntilMs: held || null, grantedUntilMs: grant.until || null };
}
