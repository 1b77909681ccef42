// @module-tag seeded

import {
  getChangeableRules,
  judgeQuorums,
  type NodeId,
  type QuorumSizes,
  seedRandom,
} from '@quorate/protocols/core';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { simulatorStrategies } from '@quorate/runtime/faults';
import { describe, expect, test } from 'vitest';
import { startSeedCluster } from '../../testing/seed-cluster.js';
import type { ByzantineNodes } from '../faults/byzantine-nodes.js';
import { faultKinds } from '../faults/fault-kinds.js';
import { simulatedProtocols } from '../simulated.js';
import { runSeedSimulation, type SeedSimulationReport } from './run-seed.js';
import { createSimulatedNodeIds } from './seed-cluster.js';

type Name = 'raft' | 'paxos' | 'pbft';
type Case = { readonly n: number; readonly sizes: QuorumSizes; readonly isSafe: boolean };

const upTo = (last: number): number[] => Array.from({ length: last }, (_, i) => i + 1);
const faultsOf = (n: number): number => Math.floor((n - 1) / 3);

/** Lists every size for three to seven nodes, with the textbook's condition. */
function listCases(name: Name): Case[] {
  return [3, 4, 5, 6, 7].flatMap((n) =>
    upTo(n).flatMap((q): Case[] => {
      if (name === 'raft') return [{ n, sizes: { quorumSize: q }, isSafe: 2 * q > n }];
      if (name === 'pbft') return [{ n, sizes: { quorumSize: q }, isSafe: 2 * q - n > faultsOf(n) }];
      return upTo(n).map((q2) => ({
        n,
        sizes: { phase1QuorumSize: q, phase2QuorumSize: q2 },
        isSafe: q + q2 > n,
      }));
    }),
  );
}

/** Returns f nodes that share a strategy. They are the first primaries. */
function chooseByzantineNodes(n: number, seed: number): ByzantineNodes {
  const colluders: readonly NodeId[] = createSimulatedNodeIds(faultsOf(n));
  const strategies = simulatorStrategies.filter((_, i, all) => i === seed % all.length);
  return new Map(colluders.map((node) => [node, { strategies, plan: seed, colluders }]));
}

function simulate(name: Name, n: number, changes: object, seed: number): SeedSimulationReport {
  const protocol = simulatedProtocols[name];
  const sampled: object = Object(protocol.sampleOptions(seedRandom(seed, 'rule changes')));
  return runSeedSimulation({
    protocol,
    protocolOptions: { ...sampled, ...(name === 'paxos' && { proposers: 0 }), ...changes },
    nodes: n,
    seed,
    steps: name === 'raft' ? 2_500 : 600,
    // A large quorum promises no progress while any node is faulty, so these runs demand none.
    faults: new Set(faultKinds.filter((kind) => kind !== 'stable-periods')),
    byzantineNodes: name === 'pbft' ? chooseByzantineNodes(n, seed) : undefined,
    stopOnInvariants: new Set(['node-assertion']),
  });
}

const seeds = listSeeds([1], 4);

describe.each(['raft', 'paxos', 'pbft'] as const)('%s', (name) => {
  const protocol = simulatedProtocols[name];
  const cases = listCases(name);

  test('the verdict on every quorum size follows the condition', () => {
    for (const { n, sizes, isSafe } of cases)
      expect(judgeQuorums(protocol, n, sizes), JSON.stringify([n, sizes])).toMatchObject({
        isSafe,
        crashesTolerated: n - Math.max(...Object.values(sizes)),
        f: name === 'pbft' ? faultsOf(n) : null,
      });
    for (const n of upTo(7)) expect(judgeQuorums(protocol, n, {}).isSafe).toBe(true);
  });

  test(
    'a safe size violates nothing, and an unsafe one fails no assertion',
    () => {
      for (const round of seeds)
        for (const [i, { n, sizes, isSafe }] of cases.entries()) {
          // A run that breaks is slow, so most unsafe sizes are left to the sweep.
          if (!isSafe && n !== 4 && !isSweep) continue;
          const seed = 1_000 * round + i;
          const { violatedInvariants, reason } = simulate(name, n, sizes, seed);
          const unexpected = violatedInvariants.filter((each) => isSafe || each === 'node-assertion');
          expect(unexpected, `${JSON.stringify({ n, sizes, seed })} ${reason}`).toEqual([]);
        }
    },
    isSweep ? 1_800_000 : 180_000,
  );

  test(
    'no assertion fails without any one rule, or without all of them',
    () => {
      const { rules } = getChangeableRules(protocol);
      for (const round of seeds)
        for (const [i, unsafeDisabledRules] of [...rules.map((rule) => [rule]), rules].entries()) {
          const seed = 1_000 * round + i;
          const { violatedInvariants } = simulate(name, 4, { unsafeDisabledRules }, seed);
          expect(violatedInvariants, `${unsafeDisabledRules}, seed ${seed}`).not.toContain('node-assertion');
        }
    },
    isSweep ? 1_800_000 : 180_000,
  );

  test('a quorum of more nodes than there are is refused', () => {
    const [option = ''] = getChangeableRules(protocol).quorums;
    expect(() =>
      startSeedCluster(protocol, 4, { protocolOptions: protocol.parseOptions({ [option]: 5 }) }),
    ).toThrow(`${option} is 5, but only 4 nodes count towards a quorum. Use 1 to 4.`);
  });
});
