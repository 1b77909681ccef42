import { perfectNetwork } from '../src/cluster/network.js';
import { createSimulatedNodeIds, SeedCluster, type SeedClusterOptions } from '../src/seeds/seed-cluster.js';
import type { SimulatedProtocol } from '../src/verification.js';

/** Starts a simulated cluster of voters on a perfect network, with the protocol's default options. */
export function startSeedCluster(
  protocol: SimulatedProtocol,
  size: number,
  overrides: Partial<SeedClusterOptions> = {},
): SeedCluster {
  const nodes = createSimulatedNodeIds(size);
  const cluster = new SeedCluster({
    protocol,
    nodes,
    voters: nodes,
    seed: 1,
    network: perfectNetwork,
    diskLatencyMaxMs: 1,
    protocolOptions: protocol.parseOptions({}),
    transcript: null,
    ...overrides,
  });
  for (const node of cluster.nodes) node.start();
  return cluster;
}
