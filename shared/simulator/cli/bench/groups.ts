import { Command } from 'commander';
import { maxSeed } from '../../src/index.js';
import { createIntegerListParser, createIntegerOptionParser } from '../arguments.js';
import { bundleForNode } from '../bundle.js';
import { formatMarkdownTable, saveResults, showProgress } from '../output.js';
import { formatTraffic, type Traffic } from './hall.js';

type Options = {
  readonly groups: readonly number[];
  readonly lab: string;
  readonly seed: number;
  readonly save: boolean;
};

type Result = { readonly seconds: number; readonly host: Traffic; readonly member: Traffic };
type Workload = { measureGroups(groups: number, lab: string, seed: number): Promise<Result> };

const entry = 'client/testing/labs/group-traffic.ts';
const header = [
  'Groups of four',
  'Seconds',
  'Host: links, messages and KB',
  'Member: links, messages and KB',
];

export const groupsCommand = new Command('groups')
  .summary('measure the links and traffic of the host and of a member against the number of groups')
  .description('Simulates groups of four that solve a lab at the same time; see docs/benchmarks.md.')
  .option('--groups <list>', 'numbers of groups', createIntegerListParser(1, 48), [2, 5, 10, 30])
  .option('--lab <id>', 'the lab to solve', 'crash-raft')
  .option('--seed <n>', 'the seed', createIntegerOptionParser(1, maxSeed), 1)
  .option('--save', 'save the results in docs/results.json', false)
  .action(runBenchmark);

async function runBenchmark({ groups, lab, seed, save }: Options): Promise<void> {
  const { moduleUrl, remove } = await bundleForNode(entry);
  const workload: Workload = await import(moduleUrl);
  const rows: string[][] = [];
  for (const count of groups) {
    showProgress(`${count} groups`);
    const { seconds, host, member } = await workload.measureGroups(count, lab, seed);
    rows.push([String(count), seconds.toFixed(0), formatTraffic(host), formatTraffic(member)]);
  }
  remove();
  showProgress('');
  console.log(formatMarkdownTable(header, rows));
  if (save) saveResults({ groups: [header, ...rows] });
}
