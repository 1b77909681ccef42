import type { NodeId } from '@quorate/shared/core';
import type { ClusterStatus } from '../../api/types.js';

/**
 * PBFT: if this replica has started a view change while a quorum still follows the old primary, returns that
 * primary. Otherwise returns null. The replica cannot return to the old view (section 4.4), because the next
 * view could miss what it accepted afterwards. It takes part again once the others change view too.
 */
export function findPrimaryDuringLoneViewChange(
  voters: readonly NodeId[],
  nodes: ClusterStatus['nodes'],
  id: NodeId,
): NodeId | null {
  const own = nodes[id]?.observation;
  if (own?.role !== 'view-change') return null;
  const others = voters.flatMap((voter) => nodes[voter]?.observation ?? []);
  const leading = others.find(({ role, epoch }) => role === 'primary' && epoch < own.epoch);
  const staying = others.filter(({ leader }) => leader !== null && leader === leading?.leader);
  return staying.length >= Number(own.detail['quorum']) ? (leading?.leader ?? null) : null;
}
