#!/usr/bin/env node
import { parseArgs } from 'node:util';
import {
  type BenchmarkCaseResult,
  type BenchmarkRow,
  benchNetworkConditions,
  benchSchedule,
  runBenchmarkCase,
  toBenchmarkRows,
} from '../src/protocols/gossip/bench/index.js';

const usage = `npm run bench -- gossip [--nodes LIST] [--failing LIST] [--seeds N] [--json]

Measures gossip broadcast in virtual time, before and after some of the nodes fail at once. Compares Plumtree over
HyParView, flooding over the same overlay, and fan-out gossip. Exits with 1 if a target is missed.
  --nodes    cluster sizes (default: 10,100,1000,10000)
  --failing  percentages of nodes that fail (default: 30,50,80)
  --seeds    seeds per case (default: 20 for up to 100 nodes, 5 for 1,000 and 2 for 10,000)
  --json     print the rows as JSON`;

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
  readonly seeds: number | null;
  readonly json: boolean;
};

class UsageError extends Error {
  override readonly name = 'UsageError';
}

function parse(args: readonly string[]): BenchOptions | null {
  const { values } = parseArgs({
    args: [...args],
    options: {
      nodes: { type: 'string', default: '10,100,1000,10000' },
      failing: { type: 'string', default: '30,50,80' },
      seeds: { type: 'string' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  if (values.help) return null;
  return {
    nodes: numbersOf('--nodes', values.nodes, 3, 20_000),
    failing: numbersOf('--failing', values.failing, 1, 95),
    seeds: values.seeds === undefined ? null : (numbersOf('--seeds', values.seeds, 1, 1_000)[0] ?? null),
    json: values.json,
  };
}

function numbersOf(name: string, text: string, min: number, max: number): readonly number[] {
  return text.split(',').map((word) => {
    const value = Number(word);
    if (!Number.isInteger(value) || value < min || value > max)
      throw new UsageError(`${name} ${text}: expected integers from ${min} to ${max}`);
    return value;
  });
}

function seedsFor(nodes: number): number {
  if (nodes <= 100) return 20;
  return nodes <= 1_000 ? 5 : 2;
}

function measureSize(nodes: number, options: BenchOptions): readonly BenchmarkRow[] {
  const seeds = Array.from({ length: options.seeds ?? seedsFor(nodes) }, (_, i) => i + 1);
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

/** Formats the rows as a Markdown table that can be pasted into the documentation. */
function formatMarkdownTable(rows: readonly BenchmarkRow[]): string {
  const lines = [headings, headings.map(() => '---'), ...rows.map(cellsOf)];
  return lines.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function main(args: readonly string[]): number {
  const options = parse(args);
  if (options === null) {
    console.log(usage);
    return 0;
  }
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
  else console.log(formatMarkdownTable(rows));
  console.error(`in ${((performance.now() - startedMs) / 1_000).toFixed(0)} s`);
  for (const miss of misses) console.error(`MISSED: ${miss}`);
  return misses.length === 0 ? 0 : 1;
}

try {
  process.exitCode = main(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
