import type { NodeId } from '@quorate/shared/core';
import { useSelection } from '../../../stores/index.js';
import type { ClusterMember } from '../../members.js';

/**
 * Returns the selected node's name and passive view (its backup peers in an overlay). Returns null if no node is
 * selected or it has no such peers.
 */
export function usePassiveView(
  members: readonly ClusterMember[],
): { readonly name: string; readonly nodes: ReadonlySet<NodeId> } | null {
  const selection = useSelection();
  const chosen = members.find(({ id }) => id === selection.inspectedNode.value);
  if (chosen === undefined) return null;
  const nodes = chosen.protocol.overlay?.getPassiveView(chosen);
  return nodes === undefined || nodes.size === 0 ? null : { name: chosen.name, nodes };
}
