import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { QuorumConfig } from '../../cluster/state/membership/voters.js';
import { findLatestLedEpoch, findLeaders } from '../../cluster/state/narration/current-state.js';
import { withNote } from '../../cluster/state/narration/narration.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import type { EventTime } from '../../cluster/state/timeline/timeline-events.js';
import { findNodesInRole, type HeadlineRules, type LeaderChange } from '../common/log/headline-rules.js';
import { hasQuorum } from '../common/quorum.js';
import type { Episode, NarratedRun } from '../protocol-view.js';
import { type RaftElectionStep, raftText } from './text.js';

/** The codes of the `note` trace events that are kept so that the headline can explain an election. */
const electionNotes = ['vote-granted', 'vote-refused', 'timeout-now', 'stepped-down'];

/** More elections than this rarely fail in a row by chance. */
const maxUsualFailures = 3;

export function keepElectionNotes(narration: Narration, event: TraceEvent, when: EventTime): Narration {
  return event.type === 'note' && electionNotes.includes(event.code)
    ? withNote(narration, event, when)
    : narration;
}

export const raftHeadlineRules: HeadlineRules<RaftElectionStep> = {
  timer: 'election',
  findLeaderChange: (narration, quorum) => {
    const election = findNodesInRole(narration, 'candidate');
    if (election === null) {
      const preVote = findNodesInRole(narration, 'pre-candidate');
      return preVote && { ...preVote, step: 'pre-vote', overridesLeader: false };
    }
    // An election in a newer term overrides a node that still reports itself as leader, such as a locked phone.
    const leaderTerm = narration.members.get(findLeaders(narration)[0] ?? '')?.epoch ?? 0;
    const change = { ...election, overridesLeader: election.epoch > leaderTerm };
    const transfer = narration.notes.findLast(({ code }) => code === 'timeout-now');
    if (transfer?.data['term'] === election.epoch - 1 && election.nodes.includes(transfer.node))
      return { ...change, step: 'transfer', nodes: [transfer.node] };
    return { ...change, step: isSplitVote(narration, quorum, election) ? 'split-vote' : 'election' };
  },
  countVotes: ({ notes }, leader, term) => {
    const votes = notes.filter(
      ({ code, data }) => code === 'vote-granted' && data['to'] === leader && data['term'] === term,
    );
    // The trace does not record the leader's vote for itself.
    return new Set([leader, ...votes.map(({ node }) => node)]).size;
  },
  explainLeadership: (run, episode, step = 'pre-vote') =>
    explainRemovedCandidate(run) ??
    (step === 'pre-vote'
      ? (explainStepDown(run, episode.sinceMs) ?? explainPartitionedCandidates(run, episode))
      : explainElection(run)),
};

/**
 * Returns whether several candidates have divided the votes of a term so that none can reach a quorum. It is
 * false until some node has answered a RequestVote, so that a class can predict the result.
 */
function isSplitVote(
  { members, notes }: Narration,
  { voters, needed }: QuorumConfig,
  { nodes: candidates, epoch: term }: Pick<LeaderChange, 'nodes' | 'epoch'>,
): boolean {
  if (!notes.some(({ code, data }) => code.startsWith('vote-') && data['term'] === term)) return false;
  const voteOf = (node: NodeId) => {
    const observation = members.get(node)?.observation;
    return observation?.epoch === term ? (observation.detail['votedFor'] ?? null) : null;
  };
  const undecided = voters.filter((node) => voteOf(node) === null && members.get(node)?.isUp !== false);
  const countVotes = (candidate: NodeId): number =>
    voters.filter((node) => voteOf(node) === candidate).length;
  return candidates.length > 1 && candidates.every((node) => countVotes(node) + undecided.length < needed);
}

/** Explains the disruption by a server that has not learned of its removal (dissertation 4.2.3). */
function explainRemovedCandidate({ state: { narration }, status, name }: NarratedRun): string | null {
  // In a room, the voters ignore a removed server, so check that it has had an effect.
  const hasDeposed = (node: NodeId): boolean =>
    narration.notes.some(({ code, data }) => code === 'stepped-down' && data['from'] === node);
  const [removed] =
    [...narration.members].find(
      ([node, { isUp, role }]) =>
        isUp && role === 'candidate' && !status.voters.includes(node) && hasDeposed(node),
    ) ?? [];
  return removed === undefined ? null : raftText.value.removedCandidate(name(removed));
}

function explainStepDown({ state, name }: NarratedRun, sinceMs: number): string | null {
  const stepDown = state.narration.notes.findLast(
    ({ code, data, seenMs }) => code === 'stepped-down' && data['was'] === 'leader' && seenMs >= sinceMs,
  );
  if (stepDown === undefined) return null;
  const { reason, from } = stepDown.data;
  return reason === 'no-quorum' || reason === 'higher-term'
    ? raftText.value.steppedDown[reason](name(stepDown.node), name(String(from)))
    : null;
}

/** Says why an election is not being won: the election restriction (section 5.4.1), or a series of failures. */
function explainElection({ state: { narration }, quorum, name }: NarratedRun): string | null {
  const [term, ledTerm] = [
    findNodesInRole(narration, 'candidate')?.epoch ?? 0,
    findLatestLedEpoch(narration),
  ];
  // A page that knows of no leader may only lack the history.
  if (ledTerm > 0 && term - ledTerm - 1 > maxUsualFailures)
    return raftText.value.failedElections(term - ledTerm - 1, quorum.needed);
  const refusal = narration.notes.find(
    ({ data }) => data['term'] === term && String(data['reason']).startsWith('log-'),
  );
  return refusal ? raftText.value.refused(name(refusal.node), name(String(refusal.data['to']))) : null;
}

/** Describes the candidates that cannot collect a quorum. */
function explainPartitionedCandidates(run: NarratedRun, episode: Episode): string | null {
  const { nodes = [], epoch = 0 } = findNodesInRole(run.state.narration, 'candidate') ?? {};
  const names = nodes.filter((node) => !hasQuorum(run, episode, node)).map(run.name);
  return names.length > 0 ? raftText.value.partitionedCandidates(names, epoch) : null;
}
