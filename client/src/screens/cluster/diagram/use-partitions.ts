import { useMemo } from 'preact/hooks';
import { findPartitions, type NetworkPartition } from '../../../model/faults/network-partitions.js';
import { isNodeShownAsRunning } from '../../../model/layout/node-appearance.js';
import { useStores } from '../../../stores/index.js';
import type { ClusterMember } from '../../members.js';
import { getQuorumConfig } from '../../run-protocol.js';

/** Returns the network partitions among the given nodes, or an empty list if they are all connected. */
export function usePartitions(members: readonly ClusterMember[]): readonly NetworkPartition[] {
  const stores = useStores();
  const { viewStore, roster } = stores;
  const faults = viewStore.faults.value;
  const { clients } = roster;
  const quorum = getQuorumConfig(stores);
  const nodes = members.map(({ id }) => id);
  const up = new Set(members.filter(({ look }) => isNodeShownAsRunning(look)).map(({ id }) => id));
  return useMemo(() => {
    const topology = {
      nodes,
      clients,
      isUp: (id: string) => up.has(id),
      faults: faults.map(({ fault }) => fault),
    };
    return findPartitions(topology, quorum);
  }, [faults, nodes.join(), clients.join(), [...up].join(), quorum.voters.join(), quorum.needed]);
}
