// @module-tag seeded

import { nextBoolean, nextInt, pickRandom, seedRandom } from '@quorate/protocols/core';
import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { describe, expect, test } from 'vitest';
import { parseScriptFile, runScript } from '../index.js';

/** A network topology: the number of nodes and the directed links that are cut. */
type Graph = { readonly count: number; readonly cuts: readonly (readonly [from: number, to: number])[] };

const nodesOf = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i + 1);
const four = nodesOf(4);
const pairs = four.flatMap((a) => four.filter((b) => b > a).map((b) => [a, b] as const));

/** Returns whether a fully connected quorum of the four nodes remains. */
function hasQuorum({ cuts }: Graph): boolean {
  return four
    .flatMap((left) => [four.filter((node) => node !== left), four])
    .some((side) => !cuts.some(([a, b]) => side.includes(a) && side.includes(b)));
}

/** Every set of two-way cuts among four nodes that leaves a fully connected quorum. */
const graphsOfFour = Array.from({ length: 2 ** pairs.length }, (_, graph): Graph => {
  const cut = pairs.filter((_, at) => Math.floor(graph / 2 ** at) % 2 === 1);
  return { count: 4, cuts: cut.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]) };
}).filter(hasQuorum);

/** Samples a topology with a fully connected majority. Other links may be cut in one or both directions. */
function sampleGraph(seed: number): Graph {
  const random = seedRandom(seed, 'few links');
  const count = pickRandom(random, [5, 7]);
  const first = nextInt(random, 0, count - 1);
  const isInside = (node: number): boolean => (node + first) % count < (count + 1) / 2;
  const chance = pickRandom(random, [0.2, 0.5, 0.8]);
  const nodes = nodesOf(count);
  const links = nodes.flatMap((from) => nodes.map((to) => [from, to] as const));
  const cuts = links.filter(([from, to]) => from !== to && !(isInside(from) && isInside(to)));
  return { count, cuts: cuts.filter(() => nextBoolean(random, chance)) };
}

/** Runs a script and returns the reason why it failed, or null. */
function failureOf(...lines: readonly string[]): string | null {
  const script = `${lines.join('\n')}\n`;
  const steps = parseScriptFile(script).map(({ step }) => step);
  const { failure } = runScript(steps);
  return failure === null ? null : `${failure.why}:\n${script}`;
}

const cutsOf = ({ cuts }: Graph): string[] => cuts.map(([from, to]) => `cut ${from} -> ${to}`);
const commits = ['put /x 1 at leader as write', 'run until write answered within 1s'];

/**
 * Seeds for random network topologies. The fixed ones reproduce a past bug that left ZAB without a leader for
 * seconds.
 */
const seeds = listSeeds([22, 41, 43], 10);

// A Byzantine quorum is larger than the one that these graphs leave.
describe.each(
  listProtocolNames('log').filter((name) => findManifest(name)?.faultModel.maxByzantineNodes === undefined),
)('%s: a network with cut links in which one quorum is still fully connected', (protocol) => {
  // Otherwise a Raft server that can send but not receive deposes every leader.
  const options = protocol === 'raft' ? '{"preVote": true, "checkQuorum": true}' : '{}';

  test('elects a leader and commits with four nodes, whichever links outside the quorum are cut', () => {
    expect(graphsOfFour.length).toBeGreaterThan(20);
    for (const graph of graphsOfFour)
      expect(
        failureOf(`cluster 4 ${protocol} ${options}`, ...cutsOf(graph), 'run until leader', ...commits),
      ).toBeNull();
  });

  test.each(seeds)(
    'elects a leader and commits in random topology %i, although the logs differ in length',
    (seed) => {
      const graph = sampleGraph(seed);
      const failure = failureOf(
        `cluster ${graph.count} ${protocol} seed ${seed} ${options}`,
        'run until leader',
        'call leader as old',
        'cut old -> 1 2 3',
        'put /y 1 at old',
        'run 5ms',
        'heal',
        ...cutsOf(graph),
        'run 1500ms',
        ...commits,
      );
      expect(failure).toBeNull();
    },
  );
});
