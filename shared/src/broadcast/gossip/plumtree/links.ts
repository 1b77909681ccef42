import { assert, type NodeId } from '../../../core/index.js';
import type { TreeState } from '../state.js';
import { type OverlayStep, removeFirst } from '../step.js';

/** Adds a new neighbour as an eager peer (NeighborUp in Algorithm 3). */
export function neighbourUp({ state }: OverlayStep, node: NodeId): void {
  const { tree } = state;
  assert(!isNeighbour(tree, node), 'the node is already a neighbour');
  tree.eager.push(node);
}

/** Removes a neighbour from the tree (NeighborDown in Algorithm 3). */
export function neighbourDown({ state }: OverlayStep, node: NodeId): void {
  const { tree } = state;
  const was = removeFirst(tree.eager, node) || removeFirst(tree.lazy, node);
  assert(was, 'the node is not a neighbour');
  delete tree.answers[node];
}

export function isNeighbour({ eager, lazy }: TreeState, node: NodeId): boolean {
  return eager.includes(node) || lazy.includes(node);
}

/** Makes a lazy link eager, so that it is part of the tree. Does nothing for a non-neighbour. */
export function makeEager({ eager, lazy }: TreeState, node: NodeId): void {
  if (removeFirst(lazy, node)) eager.push(node);
}

/** Makes an eager link lazy, so that it carries only announcements. */
export function makeLazy({ eager, lazy }: TreeState, node: NodeId): void {
  if (removeFirst(eager, node)) lazy.push(node);
}
