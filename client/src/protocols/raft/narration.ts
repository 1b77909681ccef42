import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { QuorumConfig } from '../../cluster/state/membership/voters.js';
import { findLeaders } from '../../cluster/state/narration/current-state.js';
import { withNote } from '../../cluster/state/narration/narration.js';
import type { Narration } from '../../cluster/state/narration/narration-state.js';
import type { EventTime } from '../../cluster/state/timeline/timeline-events.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import {
  findNodesInRole,
  type Headline,
  type HeadlineRules,
  type LeaderChange,
} from '../common/log/headline.js';
import type { Episode, NarratedRun } from '../protocol-view.js';
import { type RaftElectionStep, raftText } from './text.js';

/** The codes of the `note` trace events that are kept so that the headline can explain an election. */
const electionNotes = ['vote-granted', 'vote-refused', 'timeout-now', 'stepped-down'];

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
      return preVote && { ...preVote, step: 'pre-vote', overridesLeader: 'never' };
    }
    // An election in a newer term overrides a node that still reports itself as leader, such as a locked phone.
    // Partitioned candidates do not, because they would hide the leader's commits until the network heals.
    const isHarmless = election.nodes.every((node) => isCutOffFromLeader(narration, node));
    const change = { ...election, overridesLeader: isHarmless ? 'never' : 'newer-epoch' } as const;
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
};

/** Returns whether `node` is in a minority that is partitioned from the newest leader. */
function isCutOffFromLeader(narration: Narration, node: NodeId): boolean {
  const [leader] = findLeaders(narration);
  const cutOff = narration.cut.flatMap(([from, to]) => (to === leader ? from : []));
  return cutOff.includes(node) && 2 * cutOff.length < narration.members.size;
}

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

/** Explains a change of leader or term that no crash accounts for. Returns null if there is none. */
export function explainHeadline(run: NarratedRun, headline: Headline, { sinceMs }: Episode): string | null {
  if (headline.kind === 'leader-change' && headline.step !== 'pre-vote') return explainRemovedCandidate(run);
  if (headline.kind !== 'leader-change' && headline.kind !== 'elected' && headline.kind !== 'leaderless')
    return null;
  return explainRemovedCandidate(run) ?? explainStepDown(run, sinceMs) ?? explainPartitionedCandidates(run);
}

/** Explains the disruption by a server that has not learned of its removal (dissertation 4.2.3). */
function explainRemovedCandidate({ state: { narration }, status, nameOf }: NarratedRun): string | null {
  // In a room, the voters ignore a removed server, so check that it has had an effect.
  const hasDeposed = (node: NodeId): boolean =>
    narration.notes.some(({ code, data }) => code === 'stepped-down' && data['from'] === node);
  const [removed] =
    [...narration.members].find(
      ([node, { isUp, role }]) =>
        isUp && role === 'candidate' && !status.voters.includes(node) && hasDeposed(node),
    ) ?? [];
  return removed === undefined ? null : raftText.value.removedCandidate(markUpNodeName(nameOf(removed)));
}

function explainStepDown({ state, nameOf }: NarratedRun, sinceMs: number): string | null {
  const stepDown = state.narration.notes.findLast(
    ({ code, data, seenMs }) => code === 'stepped-down' && data['was'] === 'leader' && seenMs >= sinceMs,
  );
  if (stepDown === undefined) return null;
  const { reason, from } = stepDown.data;
  const name = (node: unknown): string => markUpNodeName(nameOf(String(node)));
  return reason === 'no-quorum' || reason === 'higher-term'
    ? raftText.value.steppedDown[reason](name(stepDown.node), name(from))
    : null;
}

/** Describes the candidates that a partition separates from the leader and its majority. */
function explainPartitionedCandidates({ state, nameOf }: NarratedRun): string | null {
  const { nodes = [], epoch = 0 } = findNodesInRole(state.narration, 'candidate') ?? {};
  const names = nodes.flatMap((node) =>
    isCutOffFromLeader(state.narration, node) ? markUpNodeName(nameOf(node)) : [],
  );
  return names.length > 0 ? raftText.value.partitionedCandidates(names, epoch) : null;
}
