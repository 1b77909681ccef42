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

describe('with f liars', () => {
  test.each(strategies)(
    'who are %s no rule falls, what clients saw is linearizable, and the others go on',
    (strategy) => {
      // The primary of the first view lies, and somebody who is none.
      for (const liar of ['node1', 'node3']) {
        const { verdict, why, acknowledged } = run(4, 1, liarsOf(strategy, liar));
        expect({ verdict, why }).toEqual({ verdict: 'clean', why: '' });
        expect(acknowledged).toBeGreaterThan(0);
      }
    },
  );

  test('one of whom lies in several ways at once', () => {
    const strategies = ['equivocating', 'vote-for-all', 'replay', 'delaying'] as const;
    const liars = new Map([['node1', { strategies, plan: 3, club: ['node1'] }]]);
    const { verdict, why } = run(4, 1, liars);
    expect({ verdict, why }).toEqual({ verdict: 'clean', why: '' });
  });

  test('of seven, two of whom collude, under every other fault as well', () => {
    for (const seed of [1, 2]) {
      const { verdict, why } = run(7, seed, liarsOf('colluding', 'node1', 'node4'), false);
      expect({ verdict, why }).toEqual({ verdict: 'clean', why: '' });
    }
  });

  test('a run is repeated to the letter', () => {
    const hash = (): string => run(4, 9, liarsOf('random', 'node2'), false).hash;
    expect(hash()).toBe(hash());
  });
});

describe('with f + 1 liars who collude', () => {
  test('honest replicas are led to disagree, which is told as expected, with the rule that fell', () => {
    const { verdict, rule, fall } = run(4, 1, liarsOf('colluding', 'node1', 'node2'));
    expect(verdict).toBe('too-many-liars');
    expect(['one-prepared', 'committed-survives', 'agreement']).toContain(rule);
    expect(['node3', 'node4']).toContain(fall?.node);
  });

  test('they bring about a view whose primary is theirs, where the first is honest', () => {
    const { rule, why } = run(4, 1, liarsOf('colluding', 'node2', 'node3'));
    expect(rule).toBe('one-prepared');
    expect(why).toMatch(/in view [1-9]/);
  });
});

describe('with f + 1 liars who collude, drawn by the seed', () => {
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
    'two honest ones of %i execute different things in nine of ten seeds, which is no violation',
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

  test('is nothing that can be asked of a protocol which knows no lies', () => {
    const options = { protocol: detectorAlone, nodes: 4, seed: 1, steps, faults: new Set(faultKinds) };
    expect(() => runSeed({ ...options, liars: 'beyond' })).toThrow('nobody can lie here');
  });
});

describe('a protocol that bears no liar', () => {
  const seeds = [1, 2, 3, 4, 5, 6];

  test.each([
    ['raft', 'equivocating', 'node1'],
    ['raft', 'lie-to-clients', 'node1'],
    ['raft', 'corrupt-digest', 'node1'],
    // Of equal histories the one with the highest id is elected.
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
    '%s: one who is %s is enough for a rule to fall, and it is told as expected',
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

  test('an acceptor of Paxos that grants whatever it is asked has two values chosen', () => {
    const liars = liarsOf('vote-for-all', 'node2');
    const report = runSeed({ protocol: known('paxos'), nodes: 3, seed: 71, steps, faults: new Set(), liars });
    expect(report).toMatchObject({ verdict: 'too-many-liars', rule: 'one-value-chosen' });
  });

  test.each(runnableProtocols().filter((name) => known(name).bears.liars === undefined))(
    '%s: no seed draws one',
    (name) => {
      for (const seed of seeds) {
        const faults = new Set(faultKinds);
        expect(runSeed({ protocol: known(name), nodes: 3, seed, steps: 50, faults }).liars).toEqual({});
      }
    },
  );
});
