import type { NodeId } from '@quorate/shared/core';
import type { ClusterMember } from '../members.js';
import { passiveViewOf } from '../model/overlay.js';
import { useScreen } from '../screen.js';

/**
 * Returns the name and passive view of the inspected node, or null if no node is inspected or its passive
 * view is empty.
 */
export function usePassiveView(
  members: readonly ClusterMember[],
): { readonly name: string; readonly nodes: ReadonlySet<NodeId> } | null {
  const screen = useScreen();
  const chosen = members.find(({ id }) => id === screen.inspectedNode.value);
  if (chosen === undefined) return null;
  const nodes = passiveViewOf(chosen);
  return nodes.size === 0 ? null : { name: chosen.name, nodes };
}
