import process from 'node:process';
import { describe, expect, test } from 'vitest';
import type { AnyProtocol } from '../core/index.js';
import { runnableProtocols } from '../facts.js';
import { strategies } from '../faults/index.js';
import { findProtocol } from '../registry.js';
import { detectorAlone } from './detector/alone.js';
import { faultKinds } from './fault-kinds.js';
import type { Liars } from './liars.js';
import { runSeed, type SeedReport } from './run-seed.js';
import { smallGroup } from './testing/index.js';

function known(name: string): AnyProtocol {
  const protocol = findProtocol(name);
  if (protocol === null) throw new Error(`there is no ${name}`);
  return protocol;
}

const found = known('pbft');
const protocol = {
  ...found,
  bears: { ...found.bears, drawOptions: () => found.parseOptions(smallGroup) },
};
const steps = 1_200;

function liarsOf(strategy: (typeof strategies)[number], ...club: readonly string[]): Liars {
  return new Map(club.map((node) => [node, { strategies: [strategy], plan: 3, club }]));
}

function run(nodes: number, seed: number, liars: Liars, isCalm = true): SeedReport {
  const harmless = faultKinds.filter((kind) => !['lost-disks', 'left-down', 'liars'].includes(kind));
  return runSeed({ protocol, nodes, seed, steps, faults: new Set(isCalm ? [] : harmless), liars });
}

describe('PBFT with f Byzantine nodes', () => {
  test.each(strategies)(
    'stays safe, linearizable and live under the strategy %s',
    (strategy) => {
      // Try both the primary of the first view and a backup.
      for (const liar of ['node1', 'node3']) {
        const { verdict, why, acknowledged } = run(4, 1, liarsOf(strategy, liar));
        expect({ verdict, why }).toEqual({ verdict: 'clean', why: '' });
        expect(acknowledged).toBeGreaterThan(0);
      }
    },
  );

  test('tolerates a node that combines several strategies', () => {
    const strategies = ['equivocating', 'vote-for-all', 'replay', 'delaying'] as const;
    const liars = new Map([['node1', { strategies, plan: 3, club: ['node1'] }]]);
    const { verdict, why } = run(4, 1, liars);
    expect({ verdict, why }).toEqual({ verdict: 'clean', why: '' });
  });

  test('tolerates two colluding nodes out of seven together with other faults', () => {
    for (const seed of [1, 2]) {
      const { verdict, why } = run(7, seed, liarsOf('colluding', 'node1', 'node4'), false);
      expect({ verdict, why }).toEqual({ verdict: 'clean', why: '' });
    }
  });

  test('is deterministic for a seed', () => {
    const hash = (): string => run(4, 9, liarsOf('random', 'node2'), false).hash;
    expect(hash()).toBe(hash());
  });
});

describe('PBFT with f + 1 colluding nodes', () => {
  test('reports disagreement between correct replicas as an expected violation', () => {
    const { verdict, rule, fall } = run(4, 1, liarsOf('colluding', 'node1', 'node2'));
    expect(verdict).toBe('too-many-liars');
    expect(['one-prepared', 'committed-survives', 'agreement']).toContain(rule);
    expect(['node3', 'node4']).toContain(fall?.node);
  });

  test('is violated in a later view if the first primary is correct', () => {
    const { rule, why } = run(4, 1, liarsOf('colluding', 'node2', 'node3'));
    expect(rule).toBe('one-prepared');
    expect(why).toMatch(/in view [1-9]/);
  });
});

describe('PBFT with f + 1 colluding nodes sampled from the seed', () => {
  const isFull = process.env['QUORATE_FULL'] === '1';

  test.each(
    isFull
      ? [
          [4, 30],
          [7, 20],
          [10, 10],
        ]
      : [
          [4, 10],
          [7, 3],
        ],
  )(
    'makes correct replicas of a %i-node cluster diverge in nine of ten seeds, as expected',
    (nodes, count) => {
      const reports = Array.from({ length: count }, (_, i) =>
        runSeed({ protocol: found, nodes, seed: i + 1, steps: 4_000, faults: new Set(), liars: 'beyond' }),
      );
      expect(new Set(reports.map(({ verdict }) => verdict))).toEqual(new Set(['too-many-liars']));
      expect(reports.map(({ liars }) => Object.keys(liars).length)).toEqual(
        reports.map(() => Math.floor((nodes - 1) / 3) + 1),
      );
      const misled = reports.filter(({ fallen }) =>
        fallen.some((rule) => rule === 'agreement' || rule === 'equal-stores'),
      );
      expect(misled.length).toBeGreaterThanOrEqual(Math.floor(count * 0.9));
      expect(misled.every(({ rule, fallen }) => rule === fallen[0])).toBe(true);
    },
  );

  test('throws for a protocol without a message mutator', () => {
    const options = { protocol: detectorAlone, nodes: 4, seed: 1, steps, faults: new Set(faultKinds) };
    expect(() => runSeed({ ...options, liars: 'beyond' })).toThrow('does not support Byzantine nodes');
  });
});

describe('a protocol without Byzantine fault tolerance', () => {
  const seeds = [1, 2, 3, 4, 5, 6];

  test.each([
    ['raft', 'equivocating', 'node1'],
    ['raft', 'lie-to-clients', 'node1'],
    ['raft', 'corrupt-digest', 'node1'],
    // Among equal histories, ZAB elects the highest id.
    ['zab', 'equivocating', 'node3'],
    ['zab', 'lie-to-clients', 'node3'],
    ['zab', 'corrupt-digest', 'node3'],
    ['paxos', 'equivocating', 'node1'],
    ['best-effort', 'equivocating', 'node1'],
    ['reliable', 'equivocating', 'node1'],
    ['reliable', 'forge-votes', 'node1'],
    ['gossip', 'equivocating', 'node1'],
    ['gossip', 'forge-votes', 'node1'],
  ] as const)(
    '%s: one %s node causes a violation, which is reported as expected',
    (name, strategy, liar) => {
      const hasFallen = seeds.some((seed) => {
        const liars = liarsOf(strategy, liar);
        const report = runSeed({ protocol: known(name), nodes: 3, seed, steps, faults: new Set(), liars });
        expect(report.verdict).toBe('too-many-liars');
        return report.rule !== null;
      });
      expect(hasFallen).toBe(true);
    },
  );

  test('a Paxos acceptor that grants every request lets two values be chosen', () => {
    const liars = liarsOf('vote-for-all', 'node2');
    const report = runSeed({ protocol: known('paxos'), nodes: 3, seed: 71, steps, faults: new Set(), liars });
    expect(report).toMatchObject({ verdict: 'too-many-liars', rule: 'one-value-chosen' });
  });

  test.each(runnableProtocols().filter((name) => known(name).bears.liars === undefined))(
    '%s: samples no Byzantine nodes',
    (name) => {
      for (const seed of seeds) {
        const faults = new Set(faultKinds);
        expect(runSeed({ protocol: known(name), nodes: 3, seed, steps: 50, faults }).liars).toEqual({});
      }
    },
  );
});
