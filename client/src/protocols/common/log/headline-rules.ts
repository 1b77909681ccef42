import type { NodeId } from '@quorate/protocols/core';
import type { QuorumConfig } from '../../../cluster/state/membership/voters.js';
import type { SubmittedCommand } from '../../../cluster/state/narration/command-entry.js';
import { listCurrentStates } from '../../../cluster/state/narration/current-state.js';
import type { KnownNarration } from '../../../cluster/state/narration/narration-state.js';
import type { NodeView } from '../../../cluster/state/view-state/state.js';
import type { Episode, NarratedRun } from '../../protocol-view.js';

/** What the headline needs to know about one protocol. `Step` is the union of its leader election steps. */
export type HeadlineRules<Step extends string = string> = {
  readonly findLeaderChange: (narration: KnownNarration, quorum: QuorumConfig) => LeaderChange<Step> | null;
  /** Returns the cluster time at which a node will try to replace the leader, if it is waiting for a timeout. */
  readonly findTimeoutMs: (node: NodeView, run: NarratedRun) => number | undefined;
  /** Returns how many votes for a leader this tab has seen. */
  readonly countVotes?: (narration: KnownNarration, leader: NodeId, epoch: number) => number;
  /** Returns the commands that must collect votes before they enter the log, oldest first. */
  readonly findCommandsInVoting?: (narration: KnownNarration) => readonly CommandInVoting[];
  /** Returns a better reason than the usual one for the current leader, its absence, or a `step` of its election. */
  readonly explainLeadership?: (run: NarratedRun, episode: Episode, step?: Step) => string | null;
};

/** An attempt to replace the leader: `nodes` are at the same `step` of it, in the same epoch. */
export type LeaderChange<Step extends string = string> = {
  readonly step: Step;
  readonly nodes: readonly NodeId[];
  readonly epoch: number;
  /** Whether the headline reports this attempt even while some node still acts as leader. */
  readonly overridesLeader: boolean;
};

export type CommandInVoting = {
  readonly command: SubmittedCommand;
  readonly votes: number;
  readonly seenMs: number;
};

/** Returns the running nodes that have this role, in the highest epoch in which any has it. */
export function findNodesInRole(
  narration: KnownNarration,
  role: string,
): Pick<LeaderChange, 'nodes' | 'epoch'> | null {
  const active = listCurrentStates(narration).filter(([, state]) => state.role === role);
  const epoch = Math.max(0, ...active.map(([, state]) => state.epoch));
  const nodes = active.flatMap(([node, state]) => (state.epoch === epoch ? node : []));
  return nodes.length === 0 ? null : { nodes, epoch };
}
