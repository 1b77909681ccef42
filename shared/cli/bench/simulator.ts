import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Command, Option } from 'commander';
import { listSimulatedProtocolNames } from '../../src/simulator/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { bundleForNode, repositoryRoot } from '../bundle.js';
import { formatMarkdownTable, showProgress } from '../output.js';
import { listSeeds } from '../seed-pool.js';
import { defaultTask } from '../simulation/options.js';
import type * as seedModule from '../simulation/simulate-seed.js';

type Simulator = typeof seedModule;
type Options = { readonly against: string; readonly protocol: string; readonly seeds: number };

const entry = 'shared/cli/simulation/simulate-seed.ts';
const runs = 5;

export const simulatorCommand = new Command('simulator')
  .summary("compare the simulator's speed with that of another commit")
  .description(
    'Measures steps per second of CPU time, with all faults and checks, in the working tree and in a commit. ' +
      'Both use the installed dependencies. Reports the median ratio of five alternating runs after a warm-up.',
  )
  .option('--against <commit>', 'the Git commit to compare with', 'HEAD')
  .addOption(
    new Option('--protocol <name>', 'the protocol to simulate')
      .choices(listSimulatedProtocolNames())
      .default(defaultTask.protocol),
  )
  .option('--seeds <n>', 'number of seeds per run', createIntegerOptionParser(1, 10_000), 20)
  .action(runBenchmark);

async function runBenchmark(options: Options): Promise<void> {
  const reference = await loadCommit(options.against);
  const current = await loadSimulator(entry);
  const results = Array.from({ length: runs + 1 }, (_, run) => {
    const name = run === 0 ? 'warm-up' : `run ${run}`;
    showProgress(name);
    const [before, after] = [measure(reference, options), measure(current, options)];
    return { name, before, after, ratio: after.stepsPerSecond / before.stepsPerSecond };
  });
  showProgress('');
  const rows = results.map(({ name, before, after, ratio }) => [
    name,
    before.stepsPerSecond,
    after.stepsPerSecond,
    ratio.toFixed(2),
  ]);
  console.log(formatMarkdownTable(['steps per second', options.against, 'working tree', 'ratio'], rows));
  const median = results.slice(1).sort((a, b) => a.ratio - b.ratio)[Math.floor(runs / 2)];
  console.log(`\nMedian ratio: ${median?.ratio.toFixed(2)}`);
  const isSame = results.every(({ before, after }) => before.hashes === after.hashes);
  console.log(isSame ? 'Both versions took the same steps.' : 'The two versions took different steps.');
}

function measure({ runSeed }: Simulator, { protocol, seeds }: Options) {
  const started = process.cpuUsage();
  const reports = listSeeds(1, seeds).map((seed) => runSeed({ ...defaultTask, protocol }, seed));
  const { user, system } = process.cpuUsage(started);
  const steps = reports.reduce((sum, report) => sum + report.steps, 0);
  return {
    stepsPerSecond: Math.round((steps * 1e6) / (user + system)),
    hashes: reports.map(({ hash }) => hash).join(),
  };
}

async function loadCommit(commit: string): Promise<Simulator> {
  // The copy is inside the repository, so that its imports find node_modules.
  const cache = path.join(repositoryRoot, '.cache');
  mkdirSync(cache, { recursive: true });
  const copy = mkdtempSync(path.join(cache, 'commit-'));
  try {
    execFileSync(
      'git',
      ['--work-tree', copy, 'restore', '--source', commit, 'shared', 'tsconfig.base.json'],
      {
        cwd: repositoryRoot,
        env: { ...process.env, GIT_INDEX_FILE: path.join(copy, 'index') },
      },
    );
    return await loadSimulator(path.relative(repositoryRoot, path.join(copy, entry)));
  } finally {
    rmSync(copy, { recursive: true });
  }
}

async function loadSimulator(file: string): Promise<Simulator> {
  const bundle = await bundleForNode(file);
  return import(bundle.moduleUrl).finally(bundle.remove);
}
