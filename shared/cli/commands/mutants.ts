import { availableParallelism } from 'node:os';
import { Command, Option } from 'commander';
import { getMutants, listProtocolsWithMutants, type Mutant, type MutantTask } from '../../mutants/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { checkMutants, selectMutants } from '../mutation/runner.js';
import { showProgress } from '../output.js';
import { listSeeds } from '../seed-pool.js';
import { simulateSeeds } from '../simulation/batch.js';
import { defaultTask } from '../simulation/options.js';
import { SimulationBatchSummary } from '../simulation/summary.js';

type Options = {
  readonly protocol: string;
  readonly only?: string;
  readonly workers: number;
  readonly baseline: boolean;
  readonly record: boolean;
  readonly json: boolean;
};

/**
 * The unmodified protocol is tested with more seeds than its mutants: their largest seed limit multiplied by
 * this factor.
 */
const baselineFactor = 10;

export const mutantsCommand = new Command('mutants')
  .summary('check that the simulator detects deliberate bugs')
  .description(
    'Injects deliberate bugs into a protocol or its runtime, one at a time, and checks that the simulator detects each ' +
      'within the stated number of seeds and by the expected invariant. The original protocol must then pass ten times ' +
      'as many seeds. Exits with 1 if a mutant is not detected or is detected by another invariant, or if the original ' +
      'protocol fails.',
  )
  .addOption(
    new Option('--protocol <name>', 'the protocol to mutate')
      .choices(listProtocolsWithMutants())
      .default(defaultTask.protocol),
  )
  .option('--only <names>', 'comma-separated list of mutants to run')
  .addOption(
    new Option('--workers <n>', 'number of threads')
      .argParser(createIntegerOptionParser(1, 256))
      .default(availableParallelism(), 'one per core'),
  )
  .option('--record', 'save the seeds that detect the mutants, to try them first next time', false)
  .option('--no-baseline', 'skip the run of the original protocol, which takes most of the time')
  .option(
    '--json',
    'print one JSON line per mutant, and one per cluster size of the original protocol',
    false,
  )
  .action(async (options: Options, command: Command) => {
    const { protocol, only, baseline } = options;
    const all = getMutants(protocol);
    const mutants = only === undefined ? all : selectMutants(all, only, command);
    const simulation = {
      name: protocol,
      sourceFolder: 'shared/src',
      entry: 'shared/mutants/simulate-seed.ts',
      createTask: ({ nodes, byzantineStrategy }: Mutant): MutantTask => ({
        ...defaultTask,
        protocol,
        nodes,
        byzantineStrategy,
      }),
    };
    if (!(await checkMutants(mutants, simulation, options))) process.exitCode = 1;
    if (!baseline) return;
    for (const nodes of new Set(mutants.map((mutant) => mutant.nodes))) {
      const bounds = mutants.filter((mutant) => mutant.nodes === nodes).map(({ maxSeeds }) => maxSeeds);
      if (!(await checkOriginal(nodes, baselineFactor * Math.max(...bounds), options))) process.exitCode = 1;
    }
  });

/** Simulates the protocol without any mutant, and resolves to whether all seeds passed. */
async function checkOriginal(
  nodes: number,
  count: number,
  { protocol, workers, json }: Options,
): Promise<boolean> {
  const startedMs = performance.now();
  const summary = new SimulationBatchSummary();
  const seeds = listSeeds(1, count);
  for await (const report of simulateSeeds({
    ...defaultTask,
    protocol,
    nodes,
    seeds,
    workers,
    transcript: false,
  })) {
    summary.add(report);
    if (!json) showProgress(`${summary.seeds} of ${count} seeds of the original ${protocol}`);
    const { verdict, seed, reason } = report;
    if (verdict === 'violated' || verdict === 'undecided')
      console.error(`original protocol, ${nodes} nodes, seed ${seed}: ${verdict}: ${reason}`);
  }
  showProgress('');
  const seconds = (performance.now() - startedMs) / 1000;
  if (json) console.log(JSON.stringify({ unbroken: protocol, nodes, seeds: count, clean: summary.passed }));
  else console.log(`\noriginal protocol, ${nodes} nodes: ${summary.format(seconds, workers)}`);
  return summary.passed;
}
