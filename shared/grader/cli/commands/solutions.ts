import { availableParallelism } from 'node:os';
import { createIntegerOptionParser } from '@quorate/simulator/cli/arguments.js';
import { showProgress } from '@quorate/simulator/cli/output.js';
import { Command } from 'commander';
import { loadCorpus } from '../../corpus/corpus.js';
import { assignmentsArgument, listCorrect, type Program } from '../corpus/programs.js';
import { runTrials } from '../corpus/trial.js';

type Options = {
  readonly seeds: number;
  readonly seed: string;
  readonly styles: boolean;
  readonly workers: number;
};

const seedsPerTrial = 100;

export const solutionsCommand = new Command('solutions')
  .summary('run every test of the assignments on their reference solutions with many seeds')
  .description('Looks for a schedule in which a correct solution fails. Exits with 1 if it finds one.')
  .addArgument(assignmentsArgument)
  .option('--seeds <n>', 'the number of seeds per test', createIntegerOptionParser(1, 1_000_000), 2_000)
  .option('--seed <phrase>', 'derive the seeds from this phrase', 'solutions')
  .option('--styles', 'also test the other correct solutions of the corpus', false)
  .option('--workers <n>', 'the number of threads', createIntegerOptionParser(1, 256), availableParallelism())
  .action(async (ids: readonly string[], options: Options) => {
    for (const id of ids)
      for (const program of listCorrect(id, options.styles ? await loadCorpus(id) : { correct: {} }))
        await testSolution(program, options);
  });

async function testSolution(program: Program, { seeds, seed, workers }: Options): Promise<void> {
  const label = `${program.assignment}, ${program.name}`;
  const trials = Array.from({ length: Math.ceil(seeds / seedsPerTrial) }, (_, i) => ({
    program,
    seed: `${seed} ${i}`,
    runs: Math.min(seedsPerTrial, seeds - i * seedsPerTrial),
  }));
  let passedCount = 0;
  for await (const { verdict, detail, runs = 0 } of runTrials(trials, workers)) {
    showProgress('');
    if (verdict !== 'passed') {
      process.exitCode = 1;
      return console.log(`${label}: ${verdict}. ${detail}`);
    }
    passedCount += runs;
    showProgress(`${label}: ${passedCount} of ${seeds} seeds`);
  }
  showProgress('');
  console.log(`${label}: passed every test with ${passedCount} seeds`);
}
