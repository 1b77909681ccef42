import type { NodeId } from '@quorate/shared/core';
import { isKnownToBeDown } from '../../../api/availability.js';
import type { NodeSummary } from '../../../api/types.js';
import { isNodeIsolated } from '../../../cluster/state/membership/node-appearance.js';
import type { Stage } from '../../stage/stage.js';

/* These queries sample the present, which suits a set-up or a remark. A goal's condition needs the `RunHistory`. */

/** At this speed a message takes half a second, and an election timeout three to six seconds. */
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
  return stage.isUp(node) && link !== 'connecting' && link !== 'backoff';
}

/** Returns the voters that are known to be down. A silent node is not one of them. */
export function listDown({ status, cluster }: Stage): readonly NodeId[] {
  return cluster.nodes
    .peek()
    .flatMap((tab) => (status.voters.includes(tab.id) && isKnownToBeDown(tab) ? tab.id : []));
}

/** Returns whether a node's links to all other voters are cut. */
export function isIsolated({ status, cluster }: Stage, node: NodeId): boolean {
  return isNodeIsolated(node, status.voters, cluster.faults.peek());
}

/** Returns a node's latest summary, or undefined if the node is down or has sent none. */
export function findSummary(stage: Stage, node: NodeId): NodeSummary | undefined {
  return stage.isUp(node) ? stage.status.nodes[node] : undefined;
}

/** Returns the leader with the highest term, ballot, view or epoch among the nodes that are up. */
export function findLeader(stage: Stage, among = stage.status.voters) {
  const leaders = among.flatMap((leader) => {
    const state = findSummary(stage, leader)?.observation;
    return state?.leader === leader ? { leader, term: state.epoch } : [];
  });
  return leaders.toSorted((a, b) => b.term - a.term)[0];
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
