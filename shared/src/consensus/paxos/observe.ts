import { majority, type NodeId, noLog, type Observation, type Standing } from '../../core/index.js';
import type { Proposal } from './messages.js';
import type { PaxosState } from './state.js';
import { valueTold } from './value.js';

/**
 * Returns the node's role and ballot. A proposer in phase 2 counts as the leader, even if acceptors have
 * promised a higher ballot.
 */
export function standing(state: PaxosState): Standing {
  const { ballot } = state.proposer;
  return {
    role: roleOf(state),
    reign: 'ballot' in ballot ? ballot.ballot : highestOf(state),
    leader: ballot.phase === 'accepting' ? state.self : null,
  };
}

/**
 * Summarises a Paxos node for display. The decision appears as a one-entry log under the last accepted
 * ballot, and is committed once the node has learned it.
 */
export function observe(state: PaxosState): Observation {
  const { acceptor, proposer, learner, acceptors } = state;
  const { ballot } = proposer;
  const shown = learner.chosen ?? acceptor.accepted;
  const length = shown === null ? 0 : 1;
  const commitIndex = learner.chosen === null ? 0 : 1;
  return {
    ...noLog,
    ...standing(state),
    lastIndex: length,
    commitIndex,
    appliedIndex: commitIndex,
    logReigns: shown === null ? [] : [[1, (acceptor.accepted ?? shown).ballot]],
    ...(ballot.phase === 'preparing'
      ? { votes: yesOf(Object.keys(ballot.promises)), votesNeeded: majority(acceptors.length) }
      : {}),
    ...(ballot.phase === 'accepting' ? { votes: yesOf(acceptedAt(state, ballot.ballot)) } : {}),
    detail: {
      // Only acceptors have these fields.
      ...(acceptors.includes(state.self)
        ? { promised: acceptor.promised, accepted: acceptor.accepted?.ballot ?? 0 }
        : {}),
      ...told('accepted', acceptor.accepted),
      ...told('chosen', learner.chosen),
      quorum: majority(acceptors.length),
      ...(proposer.value === null ? {} : { wanted: valueTold(proposer.value).value }),
    },
  };
}

/** Number of digest characters shown, which is enough to distinguish values. */
const digestShown = 8;

/** Returns the inspector fields for the accepted or the chosen proposal, or no fields if it is null. */
function told(what: 'accepted' | 'chosen', proposal: Proposal | null): Observation['detail'] {
  if (proposal === null) return {};
  const { value, by, digest } = valueTold(proposal.value);
  return { [`${what}Value`]: value, [`${what}By`]: by, [`${what}Digest`]: digest.slice(0, digestShown) };
}

/** Returns the highest ballot that the node has promised, started or learned from. It never decreases. */
function highestOf({ acceptor, proposer, learner }: PaxosState): number {
  return Math.max(acceptor.promised, proposer.begun, learner.chosen?.ballot ?? 0);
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

function yesOf(nodes: readonly NodeId[]): { readonly [node: NodeId]: 'yes' } {
  return Object.fromEntries(nodes.map((node) => [node, 'yes']));
}
