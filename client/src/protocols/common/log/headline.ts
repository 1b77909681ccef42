import type { NodeId } from '@quorate/shared/core';
import type { QuorumConfig } from '../../../cluster/state/membership/voters.js';
import {
  type CommandLogEntry,
  hasLogEntry,
  isSameRequest,
  type SubmittedCommand,
} from '../../../cluster/state/narration/command-entry.js';
import { findLeaders } from '../../../cluster/state/narration/current-state.js';
import { isEntryRetried, isReportedAsRetry } from '../../../cluster/state/narration/log-entries.js';
import type { Narration } from '../../../cluster/state/narration/narration-state.js';
import type { TimelineEvent } from '../../../cluster/state/timeline/timeline-events.js';

/**
 * The one-sentence summary shown at the top of the screen, with the data for its explanation. `holders` counts
 * the voters that store the entry.
 */
export type Headline<Step extends string = string> =
  | { readonly kind: 'elected'; readonly node: NodeId; readonly epoch: number; readonly votes: number }
  /** Two nodes act as leader: `stale` is the old leader, which has not yet learned of the newer epoch. */
  | { readonly kind: 'two-leaders'; readonly node: NodeId; readonly epoch: number; readonly stale: NodeId }
  | { readonly kind: 'leaderless' }
  | (LeaderChange<Step> & { readonly kind: 'leader-change' })
  /** The leader `node` stores an entry that is not known to be committed. */
  | {
      readonly kind: 'uncommitted';
      readonly node: NodeId;
      readonly entry: CommandLogEntry;
      readonly holders: number;
    }
  /** A command is collecting votes. */
  | { readonly kind: 'voting'; readonly entry: SubmittedCommand; readonly votes: number }
  /**
   * An entry has been committed. `isRetry` is true if the client resubmitted the command after an earlier
   * entry for it was not committed.
   */
  | {
      readonly kind: 'committed';
      readonly entry: CommandLogEntry;
      readonly holders: number;
      readonly isRetry: boolean;
    }
  | {
      readonly kind: 'overwritten';
      readonly entry: CommandLogEntry;
      readonly node: NodeId;
      readonly isRetried: boolean;
    }
  | Extract<TimelineEvent, { readonly kind: 'deduplicated' }>;

/** An attempt to replace the leader: `nodes` are at the same `step` of it, in the same epoch. */
export type LeaderChange<Step extends string = string> = {
  /**
   * The name of the election step. It equals `Observation.detail.phase` if the protocol reports that field.
   */
  readonly step: Step;
  readonly nodes: readonly NodeId[];
  readonly epoch: number;
  /**
   * Whether the headline reports this attempt even while some node still acts as leader. With `newer-epoch`,
   * it does so only if the attempt's epoch is higher than the leader's.
   */
  readonly overridesLeader: 'never' | 'newer-epoch' | 'always';
};

/**
 * Protocol-specific functions for computing the headline, the one-sentence summary of the cluster's state.
 */
export type HeadlineRules<Step extends string = string> = {
  readonly findLeaderChange: (narration: Narration, quorum: QuorumConfig) => LeaderChange<Step> | null;
  /** The timer after which a node tries to replace the leader. */
  readonly timer?: string;
  /** Returns how many votes for a leader this tab has seen. */
  readonly countVotes?: (narration: Narration, leader: NodeId, epoch: number) => number;
  /** Returns the commands that must collect votes before they enter the log, oldest first. */
  readonly findCommandsInVoting?: (narration: Narration) => readonly CommandInVoting[];
};

export type CommandInVoting = {
  readonly command: SubmittedCommand;
  readonly votes: number;
  readonly seenMs: number;
};

/**
 * Finds the running nodes with this role, and returns those with the highest epoch. Returns null if there are
 * none.
 */
export function findNodesInRole(
  { members }: Narration,
  role: string,
): Pick<LeaderChange, 'nodes' | 'epoch'> | null {
  const active = [...members].filter(([, member]) => member.isUp && member.role === role);
  const epoch = Math.max(0, ...active.map(([, member]) => member.epoch));
  const nodes = active.flatMap(([node, member]) => (member.epoch === epoch ? node : []));
  return nodes.length === 0 ? null : { nodes, epoch };
}

/**
 * Returns the state of a replicated log: a change of leader, else a command under way, else the latest outcome since
 * `sinceMs` on this tab's clock, else the leader. Returns null if no voter has reported.
 */
export function computeHeadline<Step extends string>(
  rules: HeadlineRules<Step>,
  fullNarration: Narration,
  { voters, needed }: QuorumConfig,
  sinceMs: number,
): Headline<Step> | null {
  // Ignore nodes that are no longer voters.
  const members = new Map([...fullNarration.members].filter(([node]) => voters.includes(node)));
  const narration = { ...fullNarration, members };
  if (members.size === 0) return null;
  const leaders = findLeaders(narration);
  const [leader] = leaders;
  const change = rules.findLeaderChange(narration, { voters, needed });
  if (change !== null && (leader === undefined || overrides(change, members.get(leader)?.epoch ?? 0)))
    return { ...change, kind: 'leader-change' };
  if (leader === undefined) return { kind: 'leaderless' };
  const last = narration.events.findLast((event) => event.seenMs >= sinceMs && isOutcome(narration, event));
  const pending = findPendingCommand(rules, narration, leaders);
  // A command that is stuck at a stale leader must not hide later commits, nor a retry the overwrite that caused it.
  const isOvertaken =
    last?.kind === 'committed'
      ? last.entry.seenMs > (pending?.seenMs ?? 0)
      : last?.kind === 'overwritten' && pending !== null && isSameRequest(last.entry, pending.entry);
  if (pending !== null && !isOvertaken) return pending;
  switch (last?.kind) {
    case 'committed':
      return {
        kind: 'committed',
        entry: last.entry,
        // A quorum has stored every committed entry, even if some of their reports have not arrived yet.
        holders: Math.max(needed, countHolders(narration, last.entry)),
        isRetry: isReportedAsRetry(narration, last.entry),
      };
    case 'overwritten':
      return {
        kind: 'overwritten',
        entry: last.entry,
        node: last.node,
        isRetried: isEntryRetried(narration, last.entry),
      };
    case 'deduplicated':
      return last;
    default:
      return leaderHeadline(rules, narration, leaders);
  }
}

/** Returns the newest command that a leader is trying to commit. */
export function findPendingCommand(
  rules: HeadlineRules,
  narration: Narration,
  leaders: readonly NodeId[],
): (Extract<Headline, { readonly kind: 'voting' | 'uncommitted' }> & { readonly seenMs: number }) | null {
  const voting = rules.findCommandsInVoting?.(narration).at(-1);
  if (voting !== undefined)
    return { kind: 'voting', entry: voting.command, votes: voting.votes, seenMs: voting.seenMs };
  const { members, uncommitted } = narration;
  for (const entry of [...uncommitted.values()].reverse()) {
    const node = leaders.find((leader) => {
      const observation = members.get(leader)?.observation ?? null;
      return observation !== null && observation.commitIndex < entry.index && hasLogEntry(observation, entry);
    });
    if (node === undefined) continue;
    return {
      kind: 'uncommitted',
      node,
      entry,
      holders: countHolders(narration, entry),
      seenMs: entry.seenMs,
    };
  }
  return null;
}

/** Returns whether an event is an outcome that still holds. */
function isOutcome({ members }: Narration, event: TimelineEvent): boolean {
  if (event.kind === 'elected') return event.untilMs === null;
  if (event.kind !== 'overwritten') return event.kind === 'committed' || event.kind === 'deduplicated';
  const observation = members.get(event.node)?.observation ?? null;
  return observation !== null && hasLogEntry(observation, event.entry) === false;
}

function leaderHeadline(
  rules: HeadlineRules,
  narration: Narration,
  [node, stale]: readonly NodeId[],
): Headline<never> | null {
  if (node === undefined) return null;
  const { members } = narration;
  const epoch = members.get(node)?.epoch ?? 0;
  if (stale !== undefined && (members.get(stale)?.epoch ?? 0) < epoch)
    return { kind: 'two-leaders', node, epoch, stale };
  return { kind: 'elected', node, epoch, votes: rules.countVotes?.(narration, node, epoch) ?? 0 };
}

function overrides({ overridesLeader, epoch }: LeaderChange, leaderEpoch: number): boolean {
  return overridesLeader === 'always' || (overridesLeader === 'newer-epoch' && epoch > leaderEpoch);
}

/** Counts the nodes that store the entry. A snapshot counts only if the entry is the committed one. */
function countHolders({ members, committed }: Narration, entry: CommandLogEntry): number {
  return [...members.values()].filter(
    ({ observation }) =>
      observation !== null && (hasLogEntry(observation, entry) ?? committed.get(entry.index) === entry),
  ).length;
}
