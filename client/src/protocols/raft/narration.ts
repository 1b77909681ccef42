import type { NodeId } from '@quorate/protocols/core';
import type { QuorumConfig } from '../../cluster/state/membership/voters.js';
import { findEpoch, listCurrentStates } from '../../cluster/state/narration/current-state.js';
import type { KnownNarration, Narration } from '../../cluster/state/narration/narration-state.js';
import { findLatestLedEpoch, findLeader } from '../../room/observation/index.js';
import { joinSentences } from '../../ui/text/sentence.js';
import { findNodesInRole, type HeadlineRules, type LeaderChange } from '../common/log/headline-rules.js';
import { hasQuorum } from '../common/quorum.js';
import type { Episode, NarratedRun } from '../protocol-view.js';
import { type RaftElectionStep, raftText } from './text.js';

/** More elections than this rarely fail in a row by chance. */
const maxUsualFailures = 3;

export const raftHeadlineRules: HeadlineRules<RaftElectionStep> = {
  findTimeoutMs: ({ timers }) => timers['election']?.dueMs,
  findLeaderChange: (narration, quorum) => {
    const election = findNodesInRole(narration, 'candidate');
    if (election === null) {
      const preVote = findNodesInRole(narration, 'pre-candidate');
      return preVote && { ...preVote, step: 'pre-vote', overridesLeader: false };
    }
    // An election in a newer term overrides a node that still reports itself as leader, such as a locked phone.
    const leaderTerm = findEpoch(narration, findLeader(narration.nodeTable));
    const change = { ...election, overridesLeader: election.epoch > leaderTerm };
    const cause = narration.notes.findLast(({ code }) => code === 'timeout-now' || code === 'learner-ahead');
    if (cause?.data['term'] === election.epoch - 1 && election.nodes.includes(cause.node))
      return {
        ...change,
        step: cause.code === 'timeout-now' ? 'transfer' : 're-election',
        nodes: [cause.node],
      };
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
      ? (explainHandover(run, episode.sinceMs) ??
        explainStepDown(run, episode.sinceMs) ??
        explainPartitionedCandidates(run, episode))
      : explainElection(run)),
};

/**
 * Returns whether several candidates have divided the votes of a term so that none can reach a quorum. It is
 * false until some node has answered a RequestVote, so that a class can predict the result.
 */
function isSplitVote(
  { nodeTable, notes }: KnownNarration,
  { voters, needed }: QuorumConfig,
  { nodes: candidates, epoch: term }: Pick<LeaderChange, 'nodes' | 'epoch'>,
): boolean {
  if (!notes.some(({ code, data }) => code.startsWith('vote-') && data['term'] === term)) return false;
  const voteOf = (node: NodeId) => {
    const observation = nodeTable.get(node)?.observation;
    return observation?.epoch === term ? (observation.detail['votedFor'] ?? null) : null;
  };
  const undecided = voters.filter((node) => voteOf(node) === null && nodeTable.get(node)?.kind === 'up');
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
    listCurrentStates(narration).find(
      ([node, { role }]) => role === 'candidate' && !status.voters.includes(node) && hasDeposed(node),
    ) ?? [];
  return removed === undefined ? null : raftText.value.removedCandidate(name(removed));
}

/** Names the leader that has transferred the leadership to the current one (dissertation 3.10). */
function explainHandover({ state: { narration }, name }: NarratedRun, sinceMs: number): string | null {
  const leader = findLeader(narration.nodeTable);
  const request = narration.notes.findLast(
    ({ node, code, data }) =>
      code === 'timeout-now' && node === leader && data['term'] === findEpoch(narration, leader) - 1,
  );
  const electedMs = narration.events.findLast(({ kind }) => kind === 'elected')?.seenMs ?? 0;
  if (request === undefined || electedMs < sinceMs) return null;
  return raftText.value.handedOver(name(String(request.data['from'])), name(request.node));
}

/** Says why a leader has stepped down and, if an election has followed, who has won it. */
function explainStepDown({ state: { narration }, name }: NarratedRun, sinceMs: number): string | null {
  const text = raftText.value;
  const stepDown = narration.notes.findLast(
    ({ code, data, seenMs }) => code === 'stepped-down' && data['was'] === 'leader' && seenMs >= sinceMs,
  );
  const { reason, from } = stepDown?.data ?? {};
  if (stepDown === undefined || (reason !== 'no-quorum' && reason !== 'higher-term')) return null;
  // The successor's trace, which shows that a transfer has succeeded, may be late.
  const transfer = narration.notes.findLast(
    ({ node, code, seenMs }) => node === stepDown.node && code.startsWith('transfer-') && seenMs >= sinceMs,
  );
  if (transfer?.code === 'transfer-began' && transfer.data['to'] === from) return null;
  const cause = text.steppedDown[reason](name(stepDown.node), name(String(from)));
  const elections = narration.events.filter((event) => event.kind === 'elected');
  const next = elections.at(-1);
  if (next?.untilMs !== null || next.seenMs < stepDown.seenMs) return cause;
  const loser = listRefusals(narration).find(
    ({ seenMs, data }) =>
      seenMs >= sinceMs && data['to'] !== next.node && !elections.some(({ epoch }) => epoch === data['term']),
  );
  return joinSentences(
    cause,
    text.successor(name(next.node), next.epoch, loser ? name(String(loser.data['to'])) : null),
  );
}

/** Returns the votes that were refused under the election restriction (section 5.4.1). */
function listRefusals({ notes }: Narration): Narration['notes'] {
  return notes.filter(({ data }) => String(data['reason']).startsWith('log-'));
}

/** Says why an election is not being won: a candidate's log, or a series of failures. */
function explainElection({ state: { narration }, quorum, name }: NarratedRun): string | null {
  const term = findNodesInRole(narration, 'candidate')?.epoch ?? 0;
  const refusal = listRefusals(narration).find(({ data }) => data['term'] === term);
  if (refusal) return raftText.value.refused(name(refusal.node), name(String(refusal.data['to'])));
  const ledTerm = findLatestLedEpoch(narration.nodeTable);
  // A page that knows of no leader may only lack the history.
  return ledTerm > 0 && term - ledTerm - 1 > maxUsualFailures
    ? raftText.value.failedElections(term - ledTerm - 1, quorum.needed)
    : null;
}

/** Describes the candidates that cannot collect a quorum. */
function explainPartitionedCandidates(run: NarratedRun, episode: Episode): string | null {
  const { nodes = [], epoch = 0 } = findNodesInRole(run.state.narration, 'candidate') ?? {};
  const names = nodes.filter((node) => !hasQuorum(run, episode, node)).map(run.name);
  return names.length > 0 ? raftText.value.partitionedCandidates(names, epoch) : null;
}
