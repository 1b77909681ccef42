import type { NodeId } from '@quorate/shared/core';
import type { ClusterMember } from '../screens/members.js';

/**
 * The kind of a link in a gossip overlay: an `eager` link carries payloads, and a `lazy` link only announces
 * them.
 */
export type OverlayLink = 'eager' | 'lazy';

/**
 * Returns the overlay's links, keyed by `linkKey`. A link is eager if either end reports it as eager. Returns
 * null if the protocol has no overlay.
 */
export function getOverlayLinks(members: readonly ClusterMember[]): ReadonlyMap<string, OverlayLink> | null {
  const views = members.flatMap(({ id, node, look }) => {
    const eager = node?.observation?.detail['eager'];
    const lazy = node?.observation?.detail['lazy'];
    if (typeof eager !== 'string' || typeof lazy !== 'string') return [];
    return look === 'crashed' || look === 'left'
      ? []
      : [{ id, eager: splitIds(eager), lazy: splitIds(lazy) }];
  });
  if (views.length === 0) return null;
  const links = new Map<string, OverlayLink>();
  for (const { id, lazy } of views) for (const other of lazy) links.set(linkKey(id, other), 'lazy');
  for (const { id, eager } of views) for (const other of eager) links.set(linkKey(id, other), 'eager');
  return links;
}

/**
 * Returns a node's passive view: the backup peers that it knows but has no link to. Empty if the protocol has
 * no passive view.
 */
export function getPassiveView({ node, look }: ClusterMember): ReadonlySet<NodeId> {
  const passive = node?.observation?.detail['passive'];
  return new Set(
    typeof passive !== 'string' || look === 'crashed' || look === 'left' ? [] : splitIds(passive),
  );
}

export function linkKey(a: NodeId, b: NodeId): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

function splitIds(text: string): string[] {
  return text === '' ? [] : text.split(' ');
}
