import { type Epoch, isLeader, type NodeId } from '@quorate/protocols/core';
import type { NodeTable } from './node-table.js';

/**
 * Returns the cluster's leader: the node that is up and reports that it leads the latest epoch that has had a leader.
 * A deposed leader therefore does not regain its office when its successor crashes. This is the only rule for who leads.
 */
export function findLeader(table: NodeTable): NodeId | null {
  const [node = ''] = listClaimants(table);
  const epoch = table.get(node)?.observation?.epoch;
  return epoch !== undefined && epoch >= findLatestLedEpoch(table) ? node : null;
}

/** Returns the nodes that are up and report that they lead, from the most credible. Any of them may be deposed. */
export function listClaimants(table: NodeTable): readonly NodeId[] {
  return [...table]
    .flatMap(([node, { kind, observation }]) =>
      kind === 'up' && isLeader(node, observation)
        ? { node, rank: isAloneInEpoch(table, node, observation.epoch) ? -1 : observation.epoch }
        : [],
    )
    .sort((a, b) => b.rank - a.rank)
    .map(({ node }) => node);
}

/** Returns the highest epoch that is known to have had a leader, even if that leader is down now. */
export function findLatestLedEpoch(table: NodeTable): Epoch {
  let latest = 0;
  for (const [node, { ledEpoch }] of table)
    if (ledEpoch > latest && !isAloneInEpoch(table, node, ledEpoch)) latest = ledEpoch;
  return latest;
}

/** Returns whether several nodes report earlier epochs, and no other this one. A quorum enters an epoch before it has a leader. */
function isAloneInEpoch(table: NodeTable, node: NodeId, epoch: Epoch): boolean {
  const others = [...table].flatMap(([other, { observation }]) =>
    other === node ? [] : (observation?.epoch ?? []),
  );
  return others.length > 1 && others.every((each) => each < epoch);
}
