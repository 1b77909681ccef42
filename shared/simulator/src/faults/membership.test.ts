import { seedRandom } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import { createSimulatedNodeIds } from '../seeds/seed-cluster.js';
import { simulatedProtocols } from '../simulated.js';
import { MembershipChangeDriver } from './membership.js';

test('a simulated administrator removes voters one at a time until one is left, and then adds them back', () => {
  const cluster = startSeedCluster(simulatedProtocols.raft, 4);
  const plan = { voters: createSimulatedNodeIds(4), changeEveryMs: 300, transferChance: 0, isStepwise: true };
  const changes = new MembershipChangeDriver(cluster, plan, seedRandom(1));
  const sizes: number[] = [];
  cluster.run(20_000, () => {
    const size = cluster.leader === null ? undefined : cluster.observed(cluster.leader.id)?.voters?.length;
    if (size !== undefined && size !== sizes.at(-1)) sizes.push(size);
    return false;
  });
  expect(changes.done).toBeGreaterThan(6);
  expect(sizes.join(' ')).toContain('4 3 2 1 2 3 4 3 2 1');
});
