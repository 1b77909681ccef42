import { getEpochAtIndex, type NodeId, type Observation } from '@quorate/protocols/core';
import type { NodeSummary } from '../../api/types.js';
import { requireControl } from '../../cluster/cluster.js';
import { isNodeIsolated } from '../../cluster/state/membership/member.js';
import { findCurrentState, listClaimants } from '../../room/observation/index.js';
import type { Stage } from '../stage/stage.js';
import type { LabMove, RoundContext } from './lab.js';

/*
 * The queries, breakpoints and moves that the rounds of several labs share. A query of a `Stage` samples the present,
 * which suits a set-up or a remark. A goal's condition needs the `RunHistory`.
 */

/** At this speed a message takes half a second, and a default election timeout three to six seconds. */
export const labSpeed = 1 / 20;

/** Maximum duration of each shortcut in a set-up, in real ms. The set-up then continues at `labSpeed`. */
export const shortcutMs = 1_000;

/** Removes every breakpoint, including those that another page has set. */
export function clearBreakpoints(stage: Stage): Promise<void> {
  return stage.control((control, run) => control.breakpoints.clear(run));
}

export function listUp(stage: Stage): readonly NodeId[] {
  return stage.status.voters.filter((node) => stage.isUp(node));
}

/** Returns whether a node is known to be up. While its link to this page is down, its silence would go unnoticed. */
export function isKnownToBeUp(stage: Stage, node: NodeId): boolean {
  const link = stage.cluster.nodes.peek().find(({ id }) => id === node)?.link;
  return stage.getKind(node) === 'up' && stage.isUp(node) && link !== 'connecting' && link !== 'backoff';
}

/** Returns the voters that are known to be down. A silent node is not one of them. */
export function listDown(stage: Stage): readonly NodeId[] {
  const { voters } = stage.status;
  return stage.cluster.nodes
    .peek()
    .flatMap(({ id }) => (voters.includes(id) && stage.isKnownToBeDown(id) ? id : []));
}

/** Returns whether a node's links to all other voters are cut. */
export function isIsolated({ status, cluster }: Stage, node: NodeId): boolean {
  return isNodeIsolated(node, status.voters, cluster.faults.peek());
}

/** Returns a node's latest summary, or undefined if the node is down or has sent none. */
export function findSummary(stage: Stage, node: NodeId): NodeSummary | undefined {
  return stage.isUp(node) ? stage.status.nodes[node] : undefined;
}

/** Returns the most credible of the nodes that consider themselves the leader, with its term, ballot, view or epoch. */
export function findClaimant(stage: Stage, among = stage.status.voters) {
  const table = stage.nodeTable;
  const leader = listClaimants(table).find((node) => among.includes(node) && stage.isUp(node));
  return leader === undefined ? undefined : { leader, term: findCurrentState(table, leader)?.epoch ?? 0 };
}

/** Returns the last three values that a node has committed or delivered, oldest first. */
export function listDecided(stage: Stage, node: NodeId): readonly string[] {
  return stage.status.nodes[node]?.decided ?? [];
}

/** Returns whether some voter is up, and every voter that is up has committed or delivered the values. */
export function haveAllDecided(stage: Stage, ...values: readonly string[]): boolean {
  const up = listUp(stage);
  return (
    up.length > 0 && up.every((node) => values.every((value) => listDecided(stage, node).includes(value)))
  );
}

/** Selects the breakpoints on one kind of message that list this sender or this receiver. */
type HoldFilter = { readonly kind: string } & ({ readonly from: NodeId } | { readonly to: NodeId });

function listHolds({ cluster }: Stage, filter: HoldFilter) {
  return requireControl(cluster)
    .breakpoints.list()
    .filter(
      ({ breakpoint: { on, nodes } }) =>
        on.event === 'send' &&
        on.kind === filter.kind &&
        ('from' in filter ? nodes?.includes(filter.from) : on.to?.includes(filter.to)),
    );
}

export function isHeld(stage: Stage, filter: HoldFilter): boolean {
  return listHolds(stage, filter).length > 0;
}

/** Removes the matching breakpoints, whichever page has set them. */
export async function releaseHeld(stage: Stage, filter: HoldFilter): Promise<void> {
  for (const { id } of listHolds(stage, filter))
    await stage.control(({ breakpoints }) => breakpoints.remove(id));
}

export type ReportedState = Observation & { readonly node: NodeId };

/** Returns states that the nodes have had during this run. A reopened page may know only the latest ones. */
export function listStates({ stage, history }: RoundContext<unknown>): readonly ReportedState[] {
  return [
    ...history.list('state').map(({ node, observation }) => ({ ...observation, node })),
    ...Object.entries(stage.status.nodes).map(([node, { observation }]) => ({ ...observation, node })),
  ];
}

/** Returns the epoch of a log entry, or undefined if the log has no entry at that index. */
export function findEntryEpoch(state: Observation, index: number): number | undefined {
  return index > state.lastIndex ? undefined : getEpochAtIndex(state, index);
}

/** Returns the moves of the nodes that are up. A label names its node unless that is the tab's own. */
export function offerMoves(stage: Stage, moves: readonly LabMove[]): readonly LabMove[] {
  const { nodes, hasSharedClock } = stage.cluster;
  return moves.flatMap((move) => {
    const tab = nodes.peek().find(({ id }) => id === move.node);
    if (tab === undefined || !stage.isUp(tab.id)) return [];
    return tab.self && !hasSharedClock ? move : { ...move, label: `${tab.name}: ${move.label}` };
  });
}

/** Offers moves of which any one will do, at nodes that have links. A learner who is alone gets only the first. */
export function offerAlternatives(stage: Stage, moves: readonly LabMove[]): readonly LabMove[] {
  const offered = offerMoves(stage, moves).filter(({ node }) => !isIsolated(stage, node));
  return stage.cluster.hasSharedClock ? offered.slice(0, 1) : offered;
}
