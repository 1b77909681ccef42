import type { NodeId, Observation } from '@quorate/shared/core';
import type { NarratedRun } from '../protocol-view.js';
import { sequencesText } from './text.js';

/** Names the replicas that have started a view change without the others. Returns null if there are none. */
export function describeLoneViewChange({
  state,
  quorum: { voters },
  self,
  name,
}: NarratedRun): string | null {
  const running = Object.fromEntries([...state.narration.members].filter(([, { isUp }]) => isUp));
  const alone = voters.filter((id) => findPrimaryDuringLoneViewChange(voters, running, id) !== null);
  if (alone.length === 0) return null;
  const text = sequencesText.value;
  const names = alone.some((id) => id === self) ? null : alone.map(name);
  return text.loneViewChange(names);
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
  nodes: { readonly [node: NodeId]: { readonly observation: Observation | null } },
  id: NodeId,
): NodeId | null {
  const own = nodes[id]?.observation;
  if (own?.role !== 'view-change') return null;
  const others = voters.flatMap((voter) => nodes[voter]?.observation ?? []);
  const leading = others.find(({ role, epoch }) => role === 'primary' && epoch < own.epoch);
  const staying = others.filter(({ leader }) => leader !== null && leader === leading?.leader);
  return staying.length >= Number(own.detail['quorum']) ? (leading?.leader ?? null) : null;
}
