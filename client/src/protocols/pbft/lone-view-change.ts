import type { NodeId } from '@quorate/shared/core';
import type { ClusterStatus } from '../../api/types.js';

/**
 * Returns the primary that a quorum still follows if this PBFT replica has started a view change alone, or
 * null otherwise.
 *
 * Such a replica must not return to the old view (PBFT paper, section 4.4). It waits until the others change
 * view too.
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
