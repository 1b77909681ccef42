import process from 'node:process';
import { Command } from 'commander';
import { benchmarkSoak } from './class/soak.js';
import { addBenchCommands, type BenchOptions } from './options.js';
import type { BenchReport } from './report-parts.js';
import { benchmarkServerCluster } from './server-cluster/report.js';
import { benchmarkTargets } from './targets/targets.js';

function runBenchmark(options: BenchOptions): Promise<BenchReport> {
  switch (options.what) {
    case 'targets':
      return benchmarkTargets(options);
    case 'soak':
      return benchmarkSoak(options.minutes);
    case 'server-cluster':
      return benchmarkServerCluster({ rooms: options.rooms, tabs: options.tabs, minutes: options.minutes });
  }
}

const program = new Command('npm run bench --')
  .description('Runs a benchmark. docs/benchmarks.md has definitions and results.')
  .addHelpText('after', '\nThe commands hall, groups and grader need no browser, and have their own --help.');

try {
  await addBenchCommands(program, async (options) => {
    const { text, json } = await runBenchmark(options);
    process.stdout.write(`${options.json ? json : text}\n`);
  }).parseAsync();
} catch (error) {
  console.error(error);
  // Reconnecting clients would keep the process alive. Its child processes are killed on exit.
  process.exit(1);
}
