import type { ByzantineStrategy } from '@quorate/shared/faults';
import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { addVotes, findVoteAnomaly } from './vote-anomaly.js';

/** Returns the kind of anomaly that each correct replica notices after one command. */
async function listAnomalies(position: number, strategy: ByzantineStrategy | null) {
  const cluster = new SimulatedCluster({ names: ['Ada', 'Jun', 'Minji', 'Sam'], seed: 1 });
  const voters = cluster.nodes.value.map(({ id }) => id);
  const node = voters[position] ?? '';
  await cluster.control.start({ protocol: 'pbft', voters });
  if (strategy !== null) await cluster.control.byzantine.add(node, strategy);
  await cluster.waitFor(cluster.control.broadcast(node, 'pizza'));
  cluster.advance(500);
  const listPeers = (self: string) => voters.filter((each) => each !== self);
  return listPeers(node).map(
    (self) => findVoteAnomaly(addVotes([], cluster.trace(), self), listPeers(self))?.kind,
  );
}

test.each([
  [0, 'equivocating', 'conflicting'],
  [2, 'silent', 'absent'],
  [0, 'silent', 'absent'],
  [0, null, undefined],
] as const)(
  'if replica %i is %s, every other replica reports votes as %s',
  async (position, strategy, kind) => {
    expect(await listAnomalies(position, strategy)).toEqual([kind, kind, kind]);
  },
);
