import { Command } from 'commander';
import {
  type BenchmarkCaseResult,
  type BenchmarkRow,
  benchNetworkConditions,
  benchSchedule,
  runBenchmarkCase,
  toBenchmarkRows,
} from '../../src/protocols/gossip/bench/index.js';
import { createIntegerListParser, createIntegerOptionParser } from '../arguments.js';
import { formatMarkdownTable } from '../output.js';
import { listSeeds } from '../seed-pool.js';

/** Performance targets from the project's requirements. */
const targets = {
  redundancyBelow: 0.1,
  redundancyAtNodes: 10_000,
  healedFrom: 1_000,
  healed: 0.999,
} as const;

type BenchOptions = {
  readonly nodes: readonly number[];
  readonly failing: readonly number[];
  readonly seeds?: number;
  readonly json: boolean;
};

function seedsFor(nodes: number): number {
  if (nodes <= 100) return 20;
  return nodes <= 1_000 ? 5 : 2;
}

function measureSize(nodes: number, options: BenchOptions): readonly BenchmarkRow[] {
  const seeds = listSeeds(1, options.seeds ?? seedsFor(nodes));
  const cells: BenchmarkCaseResult[] = options.failing.map((percent) =>
    runBenchmarkCase(nodes, percent / 100, seeds, (seed) =>
      console.error(`${nodes} nodes, ${percent} % fail, seed ${seed}: done`),
    ),
  );
  return toBenchmarkRows(cells);
}

function missesOf(rows: readonly BenchmarkRow[]): readonly string[] {
  return rows.flatMap(({ nodes, when, how, reliability, reliabilityMin, redundancy }) => {
    if (how !== 'plumtree') return [];
    const misses: string[] = [];
    if (when === 'stable' && reliabilityMin < 1)
      misses.push(`${nodes} nodes: a broadcast reached ${percent(reliabilityMin)} in a stable overlay`);
    if (when === 'stable' && nodes >= targets.redundancyAtNodes && redundancy >= targets.redundancyBelow)
      misses.push(`${nodes} nodes: redundancy ${redundancy.toFixed(3)} in a stable overlay`);
    if (when.endsWith('healed') && nodes >= targets.healedFrom && reliability < targets.healed)
      misses.push(`${nodes} nodes, ${when}: reached ${percent(reliability)}`);
    return misses;
  });
}

const percent = (part: number): string => `${(100 * part).toFixed(2)} %`;

const headings = [
  'nodes',
  'when',
  'how',
  'broadcasts',
  'reached',
  'worst',
  'redundancy',
  'last hop',
  'control',
];

function cellsOf({ nodes, when, how, ...row }: BenchmarkRow): readonly string[] {
  return [
    nodes.toLocaleString('en-US'),
    when,
    how,
    `${row.broadcasts}`,
    percent(row.reliability),
    percent(row.reliabilityMin),
    row.redundancy.toFixed(3),
    row.lastHop.toFixed(1),
    how === 'plumtree' ? row.control.toFixed(2) : '',
  ];
}

function runBenchmark(options: BenchOptions): void {
  const startedMs = performance.now();
  const rows = options.nodes.flatMap((nodes) => measureSize(nodes, options));
  const misses = missesOf(rows);
  if (options.json)
    console.log(
      JSON.stringify(
        { conditions: benchNetworkConditions, plan: benchSchedule, targets, rows, misses },
        null,
        2,
      ),
    );
  else console.log(formatMarkdownTable(headings, rows.map(cellsOf)));
  console.error(`in ${((performance.now() - startedMs) / 1_000).toFixed(0)} s`);
  for (const miss of misses) console.error(`MISSED: ${miss}`);
  if (misses.length > 0) process.exitCode = 1;
}

export const gossipCommand = new Command('gossip')
  .summary('measure gossip broadcast with up to 10,000 nodes')
  .description(
    'Measures gossip broadcast in virtual time, before and after some of the nodes fail at once. Compares Plumtree ' +
      'over HyParView, flooding over the same overlay, and fan-out gossip. Exits with 1 if a target is missed.',
  )
  .option('--nodes <list>', 'cluster sizes', createIntegerListParser(3, 20_000), [10, 100, 1_000, 10_000])
  .option('--failing <list>', 'percentages of nodes that fail', createIntegerListParser(1, 95), [30, 50, 80])
  .option(
    '--seeds <n>',
    'seeds per case (default: 20 for up to 100 nodes, 5 for up to 1,000, and otherwise 2)',
    createIntegerOptionParser(1, 1_000),
  )
  .option('--json', 'print the rows as JSON', false)
  .action(runBenchmark);
