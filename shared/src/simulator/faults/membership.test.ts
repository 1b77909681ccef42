import { expect, test } from 'vitest';
import { seedRandom } from '../../core/index.js';
import { findProtocol } from '../../registry.js';
import { perfectNetwork } from '../cluster/network.js';
import { createSimulatedNodeIds, SeedCluster } from '../seeds/seed-cluster.js';
import { MembershipChangeDriver } from './membership.js';

test('a simulated administrator removes voters one at a time until one is left, and then adds them back', () => {
  const protocol = findProtocol('raft');
  if (protocol === null) throw new Error('there is no raft');
  const nodes = createSimulatedNodeIds(4);
  const protocolOptions = protocol.parseOptions({});
  const common = { protocol, protocolOptions, voters: nodes, diskLatencyMaxMs: 1, transcript: null };
  const cluster = new SeedCluster({ ...common, nodes, seed: 1, network: perfectNetwork });
  for (const node of cluster.nodes) node.start();
  const plan = { voters: nodes, changeEveryMs: 300, transferChance: 0, isStepwise: true };
  const changes = new MembershipChangeDriver(cluster, plan, seedRandom(1));
  const sizes: number[] = [];
  cluster.run(20_000, Number.POSITIVE_INFINITY, () => {
    const size = cluster.leader === null ? undefined : cluster.observed(cluster.leader.id)?.voters?.length;
    if (size !== undefined && size !== sizes.at(-1)) sizes.push(size);
    return false;
  });
  expect(changes.done).toBeGreaterThan(6);
  expect(sizes.join(' ')).toContain('4 3 2 1 2 3 4 3 2 1');
});
