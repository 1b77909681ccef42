import { writeFileSync } from 'node:fs';
import { signalingLimits } from '@quorate/runtime/wire';
import { Command } from 'commander';
import { maxSeed } from '../../src/index.js';
import { createIntegerListParser, createIntegerOptionParser } from '../arguments.js';
import { bundleForNode } from '../bundle.js';
import { formatMarkdownTable, showProgress } from '../output.js';
import { type ResultTable, saveResults } from '../results.js';
import { type ClassTrafficRow, plotClassTraffic } from './hall-plot.js';

type Options = {
  readonly tabs: readonly number[];
  readonly lesson: string;
  readonly seed: number;
  readonly json: boolean;
  readonly save: boolean;
  readonly svg?: string;
};

type Workload = { measureClass(tabs: number, lesson: string, seed: number): AsyncIterable<ClassTrafficRow> };

/**
 * The module that simulates the class. It is part of the client, which is not compiled for Node, so it is
 * bundled before it runs.
 */
const entry = 'client/testing/lessons/lecture-hall.ts';
const columns = ['tabs', 'phase', 'seconds', 'role', 'links', 'messages', 'bytes'] as const;

export const hallCommand = new Command('hall')
  .summary('measure the links and traffic of each tab against the size of the class')
  .description(
    'Simulates a class that joins a room, takes a lesson with a poll, and then submits to Raft and to PBFT all ' +
      'at once; see docs/benchmarks.md. The default sizes take several minutes.',
  )
  .option(
    '--tabs <list>',
    'class sizes',
    createIntegerListParser(8, signalingLimits.maxMembers),
    [25, 50, 100, 200],
  )
  .option('--lesson <id>', 'the lesson to teach', 'leader-election')
  .option('--seed <n>', 'the seed', createIntegerOptionParser(1, maxSeed), 1)
  .option('--json', 'print the results as JSON', false)
  .option('--save', 'save the results in docs/results.json', false)
  .option('--svg <file>', 'also write a plot of cost against class size')
  .action(runBenchmark);

async function runBenchmark({ tabs, lesson, seed, json, save, svg }: Options): Promise<void> {
  const { moduleUrl, remove } = await bundleForNode(entry);
  const workload: Workload = await import(moduleUrl);
  const rows: ClassTrafficRow[] = [];
  for (const size of tabs.toSorted((a, b) => a - b))
    for await (const row of workload.measureClass(size, lesson, seed)) {
      showProgress(`${size} tabs, finished: ${row.phase}`);
      rows.push(row);
    }
  remove();
  showProgress('');
  const cells = rows.map((row) => columns.map((column) => row[column]));
  console.log(json ? JSON.stringify({ lesson, seed, rows }, null, 2) : formatMarkdownTable(columns, cells));
  if (svg !== undefined) writeFileSync(svg, plotClassTraffic(rows));
  if (save) saveResults({ hall: tabulateLesson(rows) });
}

/** Returns the traffic during the lesson, with a row for each role and a column for each class size. */
function tabulateLesson(rows: readonly ClassTrafficRow[]): ResultTable {
  const cellsByRole = new Map<string, string[]>();
  for (const { role, ...traffic } of rows.filter(({ phase }) => phase === 'Lesson with a poll')) {
    cellsByRole.set(role, [...(cellsByRole.get(role) ?? [role]), formatTraffic(traffic)]);
  }
  const sizes = new Set(rows.map(({ tabs }) => `${tabs} tabs`));
  return [['Links, messages and KB during the lesson', ...sizes], ...cellsByRole.values()];
}

export type Traffic = Pick<ClassTrafficRow, 'links' | 'messages' | 'bytes'>;

/** Formats a tab's traffic as "links / messages / KB". */
export function formatTraffic({ links, messages, bytes }: Traffic): string {
  return [links, messages, bytes / 1_000]
    .map((count) => Math.round(count).toLocaleString('en-US'))
    .join(' / ');
}
