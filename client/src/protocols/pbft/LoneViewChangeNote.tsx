import type { NodeId } from '@quorate/shared/core';
import type { ClusterStatus } from '../../api/types.js';
import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { PanelProps } from '../protocol-view.js';
import { sequencesText } from './text.js';

/**
 * Names the replicas that have started a view change without the others, and explains what they are
 * waiting for.
 */
export function LoneViewChangeNote({ run }: PanelProps) {
  const { voters, nodes } = run.status;
  const away = run.members.filter(
    ({ id, look }) =>
      isNodeShownAsRunning(look) && findPrimaryDuringLoneViewChange(voters, nodes, id) !== null,
  );
  // The summaries describe the present, so hide the note while an earlier time is shown.
  if (away.length === 0 || run.isProjector || run.isPast) return null;
  return (
    <p class="hint cluster-note" role="status">
      <Sentence text={sequencesText.value.loneViewChange(away.map(({ name }) => markUpNodeName(name)))} />
    </p>
  );
}

/**
 * Returns the primary that a quorum still follows if this PBFT replica has started a view change alone, or
 * null otherwise.
 *
 * Such a replica must not return to the old view (PBFT paper, section 4.4). It executes what the others
 * commit, and votes again once they change view too.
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
