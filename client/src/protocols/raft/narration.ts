import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { QuorumConfig } from '../../cluster/state/membership/voters.js';
import { findLeaders, headlineDisplayDurationMs } from '../../cluster/state/narration/current-state.js';
import { withNote } from '../../cluster/state/narration/narration.js';
import type { Narration, StoredTraceNote } from '../../cluster/state/narration/narration-state.js';
import type { EventTime } from '../../cluster/state/timeline/timeline-events.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import {
  findNodesInRole,
  type Headline,
  type HeadlineRules,
  type LeaderChange,
} from '../common/log/headline.js';
import type { ExplainedSentence, NarratedRun } from '../protocol-view.js';
import { type RaftElectionStep, raftText } from './text.js';

/** The codes of the `note` trace events that are kept so that the headline can explain an election. */
const electionNotes = ['vote-granted', 'vote-refused', 'timeout-now', 'stepped-down'];

export function keepElectionNotes(narration: Narration, event: TraceEvent, when: EventTime): Narration {
  return event.type === 'note' && electionNotes.includes(event.code)
    ? withNote(narration, event, when)
    : narration;
}

export const raftHeadlineRules: HeadlineRules<RaftElectionStep> = {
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

/**
 * Returns the `stepped-down` trace note if a leader has just stepped down. Returns null if none has, or if a
 * leader has been elected since.
 */
export function findRecentStepDown({ notes, events }: Narration, nowMs: number): StoredTraceNote | null {
  const stepDown = notes.findLast(({ code, data }) => code === 'stepped-down' && data['was'] === 'leader');
  if (stepDown === undefined || nowMs - stepDown.seenMs >= headlineDisplayDurationMs) return null;
  const elected = events.findLast(({ kind }) => kind === 'elected');
  return elected !== undefined && elected.seenMs > stepDown.seenMs ? null : stepDown;
}

/** Explains a change of leader or term that no crash accounts for. Returns null if there is none. */
export function explainHeadline(run: NarratedRun, headline: Headline): string | null {
  const isElection = headline.kind === 'leader-change';
  if (!isElection && headline.kind !== 'elected' && headline.kind !== 'leaderless') return null;
  const isContested = isElection && (headline.step === 'election' || headline.step === 'split-vote');
  return explainRemovedCandidate(run) ?? (isContested ? null : explainStepDown(run));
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

function explainStepDown({ state, nowMs, nameOf }: NarratedRun): string | null {
  const stepDown = findRecentStepDown(state.narration, nowMs);
  const reason = stepDown?.data['reason'];
  return stepDown !== null && (reason === 'no-quorum' || reason === 'higher-term')
    ? raftText.value.steppedDown[reason](markUpNodeName(nameOf(stepDown.node)))
    : null;
}

/** Describes the candidates that a partition separates from the leader and its majority. */
export function describePartitionedCandidates({ state, nameOf }: NarratedRun): ExplainedSentence | null {
  const { nodes = [], epoch = 0 } = findNodesInRole(state.narration, 'candidate') ?? {};
  const names = nodes.flatMap((node) =>
    isCutOffFromLeader(state.narration, node) ? markUpNodeName(nameOf(node)) : [],
  );
  return names.length > 0 ? { text: raftText.value.partitionedCandidates(names, epoch), why: '' } : null;
}
