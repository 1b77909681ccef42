import type { NodeId } from '@quorate/shared/core';
import type { TimelineEvent } from '../timeline/timeline-events.js';
import { type CommandLogEntry, hasLogEntry, isSameRequest, type SubmittedCommand } from './command-entry.js';
import { isActingAsLeader, isEntryRetried, type Narration, type NodeStateForNarration } from './narration.js';
import { computePbftPrepareProgress } from './prepare-progress.js';
import type { ReceivedProposal } from './proposals.js';
import { isViewChanging } from './protocol-phase.js';

/** The voters of a run and the number of them that form a quorum. */
export type QuorumConfig = { readonly voters: readonly NodeId[]; readonly needed: number };

/**
 * The one-sentence summary shown at the top of the screen, with the data for its explanation. `up` counts the
 * running voters, and `holders` counts the voters that store the entry.
 */
export type Headline =
  | { readonly kind: 'elected'; readonly node: NodeId; readonly epoch: number; readonly votes: number }
  /** Two nodes act as leader: `stale` is the old leader, which has not yet learned of the newer epoch. */
  | { readonly kind: 'two-leaders'; readonly node: NodeId; readonly epoch: number; readonly stale: NodeId }
  | { readonly kind: 'no-quorum'; readonly up: number }
  | { readonly kind: 'leaderless'; readonly crashed: NodeId | null }
  /**
   * A leader change is under way. `nodes` are trying to become leader in the same epoch and are at the same
   * step, such as PreVote or a view change.
   */
  | {
      readonly kind: 'succession';
      readonly step: LeaderChangeStep;
      readonly nodes: readonly NodeId[];
      readonly epoch: number;
    }
  /** Raft: `nodes` are candidates in the same term. */
  | { readonly kind: 'candidate'; readonly nodes: readonly NodeId[]; readonly epoch: number }
  | { readonly kind: 'uncommitted'; readonly entry: CommandLogEntry; readonly holders: number }
  /** PBFT: a command is in the prepare phase and has `prepareCount` prepares. */
  | { readonly kind: 'preparing'; readonly entry: SubmittedCommand; readonly prepareCount: number }
  /** `node` has equivocated: it sent conflicting proposals to two other nodes. */
  | {
      readonly kind: 'equivocation';
      readonly node: NodeId;
      readonly proposals: readonly [ReceivedProposal, ReceivedProposal];
    }
  /**
   * An entry has been committed. `isRetry` is true if the client resubmitted the command after an earlier
   * entry for it was overwritten.
   */
  | {
      readonly kind: 'committed';
      readonly entry: CommandLogEntry;
      readonly count: number;
      readonly holders: number;
      readonly isRetry: boolean;
    }
  | {
      readonly kind: 'overwritten';
      readonly entry: CommandLogEntry;
      readonly node: NodeId;
      readonly isRetried: boolean;
    }
  | (CrashedOrRestartedNodes & { readonly up: number });

/**
 * A phase of replacing the leader, such as Raft's PreVote or PBFT's view change. An ordinary Raft election is
 * reported separately.
 */
export type LeaderChangeStep =
  | 'pre-vote'
  | 'transfer'
  | 'phase-1'
  | 'discovery'
  | 'synchronization'
  | 'view-change';

/** A group of nodes that have crashed or restarted. */
export type CrashedOrRestartedNodes = {
  readonly kind: 'crashed' | 'restarted';
  readonly nodes: readonly NodeId[];
};

/**
 * How long an event, such as a new leader, stays in the on-screen status line, in real-time ms. An entry that
 * stays uncommitted for this long is reported as waiting.
 */
export const headlineDisplayDurationMs = 6_000;

/**
 * Returns the one-sentence status to show on screen for a log-based protocol, or null if there is nothing to
 * report. A newly elected leader comes first, then anything that blocks commits, then the latest event.
 * `nowMs` is on this tab's clock.
 */
export function computeHeadline(
  fullNarration: Narration,
  { voters, needed }: QuorumConfig,
  nowMs: number,
): Headline | null {
  // Ignore nodes that are no longer voters.
  const members = new Map([...fullNarration.members].filter(([node]) => voters.includes(node)));
  const narration = { ...fullNarration, members };
  const leaders = findLeaders(narration);
  const up = voters.filter((node) => narration.members.get(node)?.isUp).length;
  const elected = narration.events.findLast((event) => event.kind === 'elected' && event.node === leaders[0]);
  // Keep showing two rival leaders until one of them commits an entry.
  const hasRivalLeaders = leaders.length > 1 && narration.events.at(-1)?.kind !== 'committed';
  // A Byzantine or partitioned primary still reports itself as the primary while it is being replaced.
  const running = [...members.values()].flatMap(({ isUp, observation }) => (isUp ? (observation ?? []) : []));
  const viewChange = isViewChanging(running) ? successionHeadline(narration) : null;
  if (
    viewChange === null &&
    elected !== undefined &&
    (hasRivalLeaders || nowMs - elected.seenMs < headlineDisplayDurationMs)
  )
    return leaderHeadline(narration, leaders);
  if (narration.members.size > 0 && up < needed) return { kind: 'no-quorum', up };
  const [leader] = leaders;
  if (leader === undefined) return leaderlessHeadline(narration);
  if (viewChange !== null) return viewChange;
  const election = electionHeadline(narration);
  // An election in a newer term overrides a node that still reports itself as leader, such as a locked phone.
  if (election !== null && election.epoch > (members.get(leader)?.epoch ?? 0)) return election;
  const late = [...narration.uncommitted.values()].findLast(
    (entry) => nowMs - entry.seenMs >= headlineDisplayDurationMs && isStoredOnRunningNode(narration, entry),
  );
  const last = latestRelevantEvent(narration, leaders, nowMs);
  const preparing = computePbftPrepareProgress(narration).find(
    ({ seenMs }) => nowMs - seenMs >= headlineDisplayDurationMs,
  );
  if (preparing !== undefined && preparing.seenMs + headlineDisplayDurationMs > (last?.seenMs ?? 0))
    return { kind: 'preparing', entry: preparing.command, prepareCount: preparing.prepareCount };
  if (late !== undefined && late.seenMs + headlineDisplayDurationMs > (last?.seenMs ?? 0))
    return { kind: 'uncommitted', entry: late, holders: countHolders(narration, voters, late) };
  switch (last?.kind) {
    case 'committed':
      return {
        kind: 'committed',
        entry: last.entry,
        count: last.count,
        // A quorum has stored every committed entry, even if some of their reports have not arrived yet.
        holders: Math.max(needed, countHolders(narration, voters, last.entry)),
        isRetry: narration.events.some(
          (each) =>
            each.kind === 'overwritten' &&
            isSameRequest(each.entry, last.entry) &&
            isEntryRetried(narration, each.entry),
        ),
      };
    case 'overwritten':
      return {
        kind: 'overwritten',
        entry: last.entry,
        node: last.node,
        isRetried: isEntryRetried(narration, last.entry),
      };
    case 'equivocation':
      return { kind: 'equivocation', node: last.node, proposals: last.proposals };
    default: {
      const statusChange = findNodesStillAffectedByEvent(narration, last);
      return statusChange === null ? leaderHeadline(narration, leaders) : { ...statusChange, up };
    }
  }
}

/**
 * Returns the latest timeline event that still describes the cluster. A recently overwritten entry takes
 * priority, because otherwise the commit of the client's retry would hide it at once.
 */
function latestRelevantEvent(
  narration: Narration,
  leaders: readonly NodeId[],
  nowMs: number,
): TimelineEvent | undefined {
  const current = narration.events.filter((event) =>
    doesEventStillDescribeCluster(narration, leaders, event),
  );
  const [before, last] = [current.at(-2), current.at(-1)];
  const isRecentOverwrite =
    before?.kind === 'overwritten' && nowMs - before.seenMs < headlineDisplayDurationMs;
  return last?.kind === 'committed' && isRecentOverwrite ? before : last;
}

/** Returns the running nodes that consider themselves leader, newest epoch first. */
export function findLeaders({ members }: Narration): readonly NodeId[] {
  const leading = [...members].filter(([, member]) => isActingAsLeader(member));
  return leading.sort(([, a], [, b]) => b.epoch - a.epoch).map(([node]) => node);
}

function leaderHeadline({ members, votes }: Narration, [node, stale]: readonly NodeId[]): Headline | null {
  if (node === undefined) return null;
  const epoch = members.get(node)?.epoch ?? 0;
  if (stale !== undefined && (members.get(stale)?.epoch ?? 0) < epoch)
    return { kind: 'two-leaders', node, epoch, stale };
  // The trace does not record the leader's vote for itself, so add it here.
  return { kind: 'elected', node, epoch, votes: new Set(votes.get(`${node}/${epoch}`)).add(node).size };
}

function electionHeadline({
  members,
  transfer,
}: Narration): Extract<Headline, { readonly kind: 'candidate' | 'succession' }> | null {
  const election = [...members].filter(([, { isUp, role }]) => isUp && role === 'candidate');
  const epoch = Math.max(0, ...election.map(([, member]) => member.epoch));
  const nodes = election.flatMap(([node, member]) => (member.epoch === epoch ? node : []));
  if (transfer?.epoch === epoch && nodes.includes(transfer.node))
    return { kind: 'succession', step: 'transfer', nodes: [transfer.node], epoch };
  return nodes.length === 0 ? null : { kind: 'candidate', nodes, epoch };
}

function successionStepOf({ isUp, role, observation }: NodeStateForNarration): LeaderChangeStep | null {
  if (!isUp) return null;
  switch (role) {
    case 'pre-candidate':
      return 'pre-vote';
    case 'preparing':
      return 'phase-1';
    case 'prospective-leader':
      return observation?.detail['phase'] === 'synchronization' ? 'synchronization' : 'discovery';
    case 'view-change':
      return role;
    default:
      return null;
  }
}

/**
 * Returns a headline for the leader change that is under way in the newest epoch, or null if no node is
 * trying to replace the leader.
 */
function successionHeadline({ members }: Narration): Headline | null {
  const active = [...members].flatMap(([node, member]) => {
    const step = successionStepOf(member);
    return step === null ? [] : { node, step, epoch: member.epoch };
  });
  const [newest] = active.toSorted((a, b) => b.epoch - a.epoch);
  if (newest === undefined) return null;
  const { step, epoch } = newest;
  const nodes = active.flatMap((each) => (each.step === step && each.epoch === epoch ? each.node : []));
  // A ballot has one proposer, and an epoch one prospective leader.
  const isShared = step === 'pre-vote' || step === 'view-change';
  return { kind: 'succession', step, nodes: isShared ? nodes : [newest.node], epoch };
}

/**
 * Returns the leader that has just stepped down for lack of a quorum, or null. A later election takes
 * priority.
 */
export function findRecentlySteppedDownLeader({ stepDown, events }: Narration, nowMs: number): NodeId | null {
  if (stepDown === null || nowMs - stepDown.seenMs >= headlineDisplayDurationMs) return null;
  const elected = events.findLast(({ kind }) => kind === 'elected');
  return elected !== undefined && elected.seenMs > stepDown.seenMs ? null : stepDown.node;
}

function leaderlessHeadline(narration: Narration): Headline | null {
  const { members, events } = narration;
  if (members.size === 0) return null;
  const election = electionHeadline(narration) ?? successionHeadline(narration);
  if (election !== null) return election;
  const last = events.findLast(
    (event) => event.kind === 'elected' || (event.kind === 'crashed' && event.leader !== null),
  );
  const leader = last?.kind === 'crashed' ? last.leader : null;
  return { kind: 'leaderless', crashed: members.get(leader ?? '')?.isUp === false ? leader : null };
}

/**
 * Returns the nodes of a crash event that are still down, or the nodes of a restart event that are still up.
 * Returns null if there are none.
 */
export function findNodesStillAffectedByEvent(
  { members }: Narration,
  event: TimelineEvent | undefined,
): CrashedOrRestartedNodes | null {
  if (event?.kind !== 'crashed' && event?.kind !== 'restarted') return null;
  const { kind } = event;
  const all = kind === 'crashed' ? event.nodes : [event.node];
  const nodes = all.filter((node) => members.get(node)?.isUp === (kind === 'restarted'));
  return nodes.length === 0 ? null : { kind, nodes };
}

/**
 * Returns whether a timeline event still describes the cluster. For example, a crash no longer does once the
 * node has restarted.
 */
export function doesEventStillDescribeCluster(
  narration: Narration,
  [leader]: readonly NodeId[],
  event: TimelineEvent,
): boolean {
  const { members } = narration;
  switch (event.kind) {
    case 'elected':
      return event.node === leader;
    case 'crashed':
    case 'restarted':
      return findNodesStillAffectedByEvent(narration, event) !== null;
    case 'overwritten': {
      const observation = members.get(event.node)?.observation ?? null;
      return observation !== null && hasLogEntry(observation, event.entry) === false;
    }
    case 'committed':
    case 'equivocation':
      return true;
    default:
      // The remaining kinds of event never appear in the headline of a leader-based protocol.
      return false;
  }
}

/**
 * Counts the voters that store the entry. An index that a snapshot covers is committed and counts as stored.
 */
function countHolders({ members }: Narration, voters: readonly NodeId[], entry: CommandLogEntry): number {
  return voters.filter((node) => {
    const observation = members.get(node)?.observation ?? null;
    return observation !== null && hasLogEntry(observation, entry) !== false;
  }).length;
}

/** Returns whether a running node stores the entry, so that it can still be committed. */
function isStoredOnRunningNode({ members }: Narration, entry: CommandLogEntry): boolean {
  return [...members.values()].some(
    ({ isUp, observation }) => isUp && observation !== null && hasLogEntry(observation, entry) === true,
  );
}
