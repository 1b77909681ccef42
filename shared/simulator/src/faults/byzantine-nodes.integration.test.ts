// @module-tag seeded

import { listProtocolNames } from '@quorate/protocols/manifest';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { simulatorStrategies } from '@quorate/runtime/faults';
import { describe, expect, test } from 'vitest';
import { smallPbftOptions } from '../../testing/runtime/index.js';
import { standaloneDetector } from '../detector/standalone.js';
import { runSeedSimulation, type SeedSimulationReport } from '../seeds/run-seed.js';
import { simulatedProtocols } from '../simulated.js';
import type { ByzantineNodes } from './byzantine-nodes.js';
import { faultKinds } from './fault-kinds.js';

const protocol = simulatedProtocols.pbft;
const steps = 1_200;

function byzantineNodesWith(
  strategy: (typeof simulatorStrategies)[number],
  ...colluders: readonly string[]
): ByzantineNodes {
  return new Map(colluders.map((node) => [node, { strategies: [strategy], plan: 3, colluders }]));
}

function run(
  nodes: number,
  seed: number,
  byzantineNodes: ByzantineNodes,
  isFaultFree = true,
  protocolOptions: object = smallPbftOptions,
): SeedSimulationReport {
  const harmless = faultKinds.filter((kind) => !['lost-disks', 'left-down', 'byzantine'].includes(kind));
  return runSeedSimulation({
    protocol,
    protocolOptions,
    nodes,
    seed,
    steps,
    faults: new Set(isFaultFree ? [] : harmless),
    byzantineNodes,
  });
}

describe('PBFT with f Byzantine nodes', () => {
  test.each(simulatorStrategies)('stays safe, linearizable and live under the strategy %s', (strategy) => {
    // The primary of the first view is node1, and node3 is a backup.
    for (const byzantineNode of isFull ? ['node1', 'node3'] : ['node1']) {
      const { verdict, reason, acknowledged } = run(4, 1, byzantineNodesWith(strategy, byzantineNode));
      expect({ verdict, reason }).toEqual({ verdict: 'clean', reason: '' });
      expect(acknowledged).toBeGreaterThan(0);
    }
  });

  test('tolerates a node that combines several strategies', () => {
    const strategies = ['equivocating', 'forge-votes', 'corrupt-view-change'] as const;
    const byzantineNodes = new Map([['node1', { strategies, plan: 3, colluders: ['node1'] }]]);
    const { verdict, reason } = run(4, 1, byzantineNodes);
    expect({ verdict, reason }).toEqual({ verdict: 'clean', reason: '' });
  });

  test('tolerates two colluding nodes out of seven together with other faults', () => {
    for (const seed of listSeeds([1], 2)) {
      const { verdict, reason } = run(7, seed, byzantineNodesWith('colluding', 'node1', 'node4'), false);
      expect({ verdict, reason }, `seed ${seed}`).toEqual({ verdict: 'clean', reason: '' });
    }
  });

  test('tolerates an equivocating primary and other faults with the options of a free cluster', () => {
    for (const seed of listSeeds([1, 2], 20)) {
      const { verdict, reason } = run(
        4,
        seed,
        byzantineNodesWith('equivocating', 'node1'),
        false,
        protocol.freeClusterOptions(4),
      );
      expect({ verdict, reason }, `seed ${seed}`).toEqual({ verdict: 'clean', reason: '' });
    }
  });

  if (isFull)
    test('is deterministic for a seed', () => {
      const hash = (): string => run(4, 9, byzantineNodesWith('corrupt-digest', 'node2'), false).hash;
      expect(hash()).toBe(hash());
    });
});

describe('PBFT with f + 1 colluding nodes', () => {
  test('reports disagreement between correct replicas as an expected violation', () => {
    const { verdict, invariant, violation } = run(4, 1, byzantineNodesWith('colluding', 'node1', 'node2'));
    expect(verdict).toBe('too-many-byzantine');
    expect(['one-prepared', 'committed-survives', 'agreement']).toContain(invariant);
    expect(['node3', 'node4']).toContain(violation?.node);
  });

  test('lets conflicting requests be prepared after a view change, even if the first primary is correct', () => {
    const { invariant, reason } = run(4, 1, byzantineNodesWith('colluding', 'node2', 'node3'));
    expect(invariant).toBe('one-prepared');
    expect(reason).toMatch(/in view [1-9]/);
  });
});

describe('PBFT with f + 1 randomly chosen colluding nodes', () => {
  test.each([[4, 10], [7, 3], ...(isFull ? [[10, 3] as const] : [])] as const)(
    'makes the correct replicas of a %i-node cluster diverge in at least 90 percent of runs',
    (nodes, count) => {
      const reports = Array.from({ length: count }, (_, i) =>
        runSeedSimulation({
          protocol,
          nodes,
          seed: i + 1,
          steps: 4_000,
          faults: new Set(),
          byzantineNodes: 'beyond',
        }),
      );
      expect(new Set(reports.map(({ verdict }) => verdict))).toEqual(new Set(['too-many-byzantine']));
      expect(reports.map(({ byzantineNodes }) => Object.keys(byzantineNodes).length)).toEqual(
        reports.map(() => Math.floor((nodes - 1) / 3) + 1),
      );
      const diverged = reports.filter(({ violatedInvariants: violated }) =>
        violated.some((invariant) => invariant === 'agreement' || invariant === 'equal-stores'),
      );
      expect(diverged.length).toBeGreaterThanOrEqual(Math.floor(count * 0.9));
      expect(diverged.every(({ invariant, violatedInvariants: violated }) => invariant === violated[0])).toBe(
        true,
      );
    },
  );

  test('throws for a protocol that does not define how Byzantine nodes alter its messages', () => {
    const options = { protocol: standaloneDetector, nodes: 4, seed: 1, steps, faults: new Set(faultKinds) };
    expect(() => runSeedSimulation({ ...options, byzantineNodes: 'beyond' })).toThrow(
      'does not support Byzantine nodes',
    );
  });
});

describe('a protocol without Byzantine fault tolerance', () => {
  const seeds = [1, 2, 3, 4, 5, 6];

  test.each([
    ['raft', 'equivocating', 'node1'],
    // Among equal histories, ZAB elects the highest id.
    ['zab', 'equivocating', 'node3'],
    ['paxos', 'equivocating', 'node1'],
    ['best-effort', 'equivocating', 'node1'],
    ['reliable', 'equivocating', 'node1'],
    ['gossip', 'equivocating', 'node1'],
  ] as const)(
    '%s: a single Byzantine node with the strategy %s violates an invariant',
    (name, strategy, byzantineNode) => {
      const hasViolation = seeds.some((seed) => {
        const byzantineNodes = byzantineNodesWith(strategy, byzantineNode);
        const report = runSeedSimulation({
          protocol: simulatedProtocols[name],
          nodes: 3,
          seed,
          steps,
          faults: new Set(),
          byzantineNodes,
        });
        expect(report.verdict).toBe('too-many-byzantine');
        return report.invariant !== null;
      });
      expect(hasViolation).toBe(true);
    },
  );

  test.each(
    listProtocolNames().filter((name) => simulatedProtocols[name].faultModel.maxByzantineNodes === undefined),
  )('%s: random fault selection never makes a node Byzantine', (name) => {
    for (const seed of listSeeds([1, 2, 3], 6)) {
      const faults = new Set(faultKinds);
      expect(
        runSeedSimulation({ protocol: simulatedProtocols[name], nodes: 3, seed, steps: 50, faults })
          .byzantineNodes,
        `seed ${seed}`,
      ).toEqual({});
    }
  });
});
