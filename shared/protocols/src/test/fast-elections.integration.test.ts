import { faultKinds } from '@quorate/simulator/faults/fault-kinds.js';
import { runSeedSimulation } from '@quorate/simulator/seeds/run-seed.js';
import { simulatedProtocols } from '@quorate/simulator/simulated.js';
import { expect, test } from 'vitest';
import { serverInstanceName } from '../core/index.js';
import { getFreeClusterOptions } from '../manifest.js';
import { TextbookCluster } from './textbook-cluster.js';

const faults = new Set(faultKinds.filter((kind) => kind !== 'byzantine'));

test.each(['raft', 'zab', 'multi-paxos'] as const)(
  '%s is safe and live with the options of a free cluster',
  (name) => {
    const protocol = simulatedProtocols[name];
    for (const seed of [1, 2]) {
      const { verdict } = runSeedSimulation({
        protocol,
        protocolOptions: protocol.freeClusterOptions(5),
        nodes: 5,
        seed,
        steps: 2_000,
        faults,
        byzantineNodes: new Map(),
      });
      expect(verdict, `seed ${seed}`).toBe('clean');
    }
  },
);

test.each([1_000, 1_300, 1_600, 1_900, 2_200, 2_500])(
  'a Raft server that has missed a membership change and campaigned for %i ms delays an election by one timeout at most',
  (campaignMs) => {
    const cluster = new TextbookCluster('raft', getFreeClusterOptions('raft'));
    cluster.partition('abde');
    cluster.restart('c');
    cluster.elect('a');
    cluster.reconfigure('a', 'acd');
    cluster.wait(campaignMs);
    // Now d needs the vote of c, whose configuration does not include d.
    cluster.partition('cd');
    cluster.wait(2 * 300 + 20);
    expect(cluster.node('d').runtime?.run('textbook')?.instance(serverInstanceName)?.observe().role).toBe(
      'leader',
    );
  },
);
