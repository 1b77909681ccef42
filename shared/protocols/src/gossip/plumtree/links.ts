import { assert, type NodeId } from '../../core/index.js';
import { rateLimitWindowMs } from '../limits.js';
import type { PlumtreeState } from '../state.js';
import { type OverlayStepContext, removeFirstOccurrence } from '../step.js';

/**
 * Adds a new neighbour to the broadcast tree, so that it is sent full messages (NeighborUp in Plumtree's
 * Algorithm 3).
 */
export function onNeighbourUp({ state }: OverlayStepContext, node: NodeId): void {
  const { tree } = state;
  assert(!isNeighbour(tree, node), 'the node is already a neighbour');
  tree.eager.push(node);
}

/** Removes a neighbour from the tree (NeighborDown in Algorithm 3). */
export function onNeighbourDown({ state }: OverlayStepContext, node: NodeId): void {
  const { tree } = state;
  const was = removeFirstOccurrence(tree.eager, node) || removeFirstOccurrence(tree.lazy, node);
  assert(was, 'the node is not a neighbour');
  delete tree.answers[node];
}

export function isNeighbour({ eager, lazy }: PlumtreeState, node: NodeId): boolean {
  return eager.includes(node) || lazy.includes(node);
}

/**
 * Adds the link to a neighbour to the broadcast tree, so that it carries full messages (an eager link). Does
 * nothing for a non-neighbour.
 */
export function makeLinkEager({ eager, lazy }: PlumtreeState, node: NodeId): void {
  if (removeFirstOccurrence(lazy, node)) eager.push(node);
}

/**
 * Removes the link to a neighbour from the broadcast tree, so that it carries only IHAVE announcements (a
 * lazy link).
 */
export function makeLinkLazy({ eager, lazy }: PlumtreeState, node: NodeId): void {
  if (removeFirstOccurrence(eager, node)) lazy.push(node);
}

/**
 * Returns whether this node may send another reply to a neighbour under the rate limit, and counts the reply
 * if so. The limit stops a peer from triggering many large replies with small requests.
 */
export function tryConsumeReplyQuota(
  { state, now }: OverlayStepContext,
  node: NodeId,
  kind: 'grafts' | 'digests',
  perWindowMax: number,
): boolean {
  const { answers } = state.tree;
  let counted = Object.hasOwn(answers, node) ? answers[node] : undefined;
  if (counted === undefined || now - counted.since >= rateLimitWindowMs) {
    counted = { since: now, grafts: 0, digests: 0 };
    answers[node] = counted;
  }
  if (counted[kind] >= perWindowMax) return false;
  counted[kind] += 1;
  return true;
}
