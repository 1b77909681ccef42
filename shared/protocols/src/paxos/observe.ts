import { emptyLogObservation, type LeadershipStatus, type NodeId, type Observation } from '../core/index.js';
import type { Proposal } from './messages.js';
import { getPhaseQuorumSize } from './roles.js';
import type { PaxosState } from './state.js';
import { summarizeValue } from './value.js';

/**
 * Returns the node's role and ballot. A proposer in phase 2 counts as the leader, even if acceptors have
 * promised a higher ballot.
 */
export function getLeadershipStatus(state: PaxosState): LeadershipStatus {
  const { ballot } = state.proposer;
  return {
    role: roleOf(state),
    epoch: 'ballot' in ballot ? ballot.ballot : highestBallot(state),
    leader: ballot.phase === 'accepting' ? state.self : null,
  };
}

/**
 * Summarises a Paxos node for display. The UI shows logs, so the single Paxos value is presented as a log
 * with one entry. That entry counts as committed once the node has learned the value.
 */
export function summarizePaxosState(state: PaxosState): Observation {
  const { acceptor, proposer, learner, acceptors, options } = state;
  const { ballot } = proposer;
  const shown = learner.chosen ?? acceptor.accepted;
  const length = shown === null ? 0 : 1;
  const commitIndex = learner.chosen === null ? 0 : 1;
  return {
    ...emptyLogObservation,
    ...getLeadershipStatus(state),
    lastIndex: length,
    commitIndex,
    appliedIndex: commitIndex,
    logEpochs: shown === null ? [] : [[1, (acceptor.accepted ?? shown).ballot]],
    ...(ballot.phase === 'preparing'
      ? {
          votes: yesVotes(Object.keys(ballot.promises)),
          votesNeeded: getPhaseQuorumSize(1, acceptors.length, options),
        }
      : {}),
    ...(ballot.phase === 'accepting' ? { votes: yesVotes(acceptedAt(state, ballot.ballot)) } : {}),
    detail: {
      // Only acceptors have these fields.
      ...(acceptors.includes(state.self)
        ? { promised: acceptor.promised, accepted: acceptor.accepted?.ballot ?? 0 }
        : {}),
      ...proposalDetail('accepted', acceptor.accepted),
      ...proposalDetail('chosen', learner.chosen),
      quorum: getPhaseQuorumSize(2, acceptors.length, options),
      ...(proposer.value === null ? {} : { wanted: summarizeValue(proposer.value).value }),
    },
  };
}

/** Number of digest characters shown, which is enough to distinguish values. */
const digestPrefixLength = 8;

/**
 * Returns the fields that the UI shows for a node's accepted or chosen proposal, or no fields if the proposal
 * is null.
 */
function proposalDetail(what: 'accepted' | 'chosen', proposal: Proposal | null): Observation['detail'] {
  if (proposal === null) return {};
  const { value, by, digest } = summarizeValue(proposal.value);
  return {
    [`${what}Value`]: value,
    [`${what}By`]: by,
    [`${what}Digest`]: digest.slice(0, digestPrefixLength),
  };
}

/**
 * Returns the highest ballot that the node has promised, has started or has seen a value chosen in. It never
 * decreases.
 */
function highestBallot({ acceptor, proposer, learner }: PaxosState): number {
  return Math.max(acceptor.promised, proposer.lastBallot, learner.chosen?.ballot ?? 0);
}

function roleOf({ self, proposer, proposers, acceptors }: PaxosState): string {
  const { phase } = proposer.ballot;
  if (phase === 'preparing') return 'preparing';
  if (phase === 'accepting') return 'proposing';
  if (acceptors.includes(self)) return 'acceptor';
  return proposers.includes(self) ? 'proposer' : 'learner';
}

function acceptedAt({ learner }: PaxosState, ballot: number): readonly NodeId[] {
  return Object.keys(learner.accepted).filter((node) => learner.accepted[node]?.ballot === ballot);
}

function yesVotes(nodes: readonly NodeId[]): { readonly [node: NodeId]: 'yes' } {
  return Object.fromEntries(nodes.map((node) => [node, 'yes']));
}
