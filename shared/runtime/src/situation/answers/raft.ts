import { type Index, majority } from '@quorate/protocols/core';
import { raft } from '@quorate/protocols/raft';
import { electionTimerName } from '@quorate/protocols/raft/step.js';
import { getLog, type Situation } from '../situation.js';
import { type Line, listReachable, RecoveredServer } from './cluster.js';

/** What happens if one node times out first. */
export type Candidacy = {
  readonly line: Line;
  /** The nodes that vote for it, itself included. */
  readonly votes: readonly Line[];
  /** The nodes that refuse because of their term or an earlier vote, whatever the candidate's log. */
  readonly refusedForTerm: readonly Line[];
  /** Those of them whose term is later than the election's. Their reply makes the candidate step down. */
  readonly laterTerm: readonly Line[];
  /** Whether the votes are a quorum. If `laterTerm` is not empty, they must arrive before those replies. */
  readonly canWin: boolean;
};

export type RaftAnswer = {
  readonly kind: 'raft';
  readonly quorum: number;
  /** One for each node that is up and sends messages. */
  readonly candidates: readonly Candidacy[];
  /** The number of entries, from index 1, that all of the winners hold. It is 0 if nobody can win. */
  readonly commonEntries: Index;
};

export function answerRaft(situation: Situation): RaftAnswer {
  const { nodes, quorumSizes } = situation;
  const candidates = [...nodes.keys()]
    .filter((line) => listReachable(situation, line).length > 0)
    .map((line) => holdElection(situation, line));
  const logs = candidates.flatMap(({ line, canWin }) => (canWin ? [getLog(nodes[line]?.state ?? null)] : []));
  const [first = []] = logs;
  const firstDifference = first.findIndex((term, i) => logs.some((log) => log[i] !== term));
  const commonEntries = firstDifference < 0 ? first.length : firstDifference;
  return {
    kind: 'raft',
    quorum: quorumSizes?.quorumSize ?? majority(nodes.length),
    candidates,
    commonEntries,
  };
}

function holdElection(situation: Situation, line: Line): Candidacy {
  const candidate = new RecoveredServer(raft, situation, line);
  const requests = candidate.step({ type: 'timeout', now: 0, timer: electionTimerName });
  const term = candidate.state.currentTerm;
  candidate.step({ type: 'persisted', now: 0, write: candidate.state.durability.lastWrite });
  const voters = listReachable(situation, line).map((other) => {
    if (other === line) return { other, state: candidate.state };
    const voter = new RecoveredServer(raft, situation, other);
    const replies = voter.receive(candidate, requests);
    if (voter.state.currentTerm === term) candidate.receive(voter, replies);
    return { other, state: voter.state };
  });
  const select = (isSelected: (state: typeof candidate.state) => boolean): Line[] =>
    voters.flatMap(({ other, state }) => (isSelected(state) ? other : []));
  return {
    line,
    votes: select(({ currentTerm, votedFor }) => currentTerm === term && votedFor === candidate.id),
    refusedForTerm: select(
      ({ currentTerm, votedFor }) => currentTerm > term || (votedFor ?? candidate.id) !== candidate.id,
    ),
    laterTerm: select(({ currentTerm }) => currentTerm > term),
    canWin: candidate.state.role.name === 'leader',
  };
}
