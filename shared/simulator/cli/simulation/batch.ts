import { findProtocol } from '@quorate/runtime/registry';
import {
  createSeedOptions,
  formatScheduledFault,
  formatSeedQuery,
  runSeedSimulation,
  type SeedSimulationReport,
  type ShrinkResult,
  type SimulationTask,
  shrinkFailingFaults,
  TranscriptLog,
} from '../../src/index.js';
import { showProgress } from '../output.js';
import { runSeedsOnThreads } from '../seed-pool.js';
import { formatReproCommand, type SimOptions } from './options.js';
import { SimulationBatchSummary } from './summary.js';

/**
 * Simulates seeds until one violates an invariant, and prints each failure and a summary. Resolves to whether
 * all seeds passed.
 */
export async function simulateBatch(options: SimOptions): Promise<boolean> {
  const startedMs = performance.now();
  const summary = new SimulationBatchSummary();
  for await (const report of simulateSeeds(options)) {
    summary.add(report);
    printReport(options, report);
    if (report.verdict === 'violated') break;
    if (!options.json) showProgress(`${summary.seeds} of ${options.seeds.length} seeds`);
  }
  showProgress('');
  if (!options.json) console.log(summary.format((performance.now() - startedMs) / 1000, options.workers));
  return summary.passed;
}

/** Yields the report of each seed, in order. */
export async function* simulateSeeds({
  seeds,
  workers,
  transcript: wantsTranscript,
  ...task
}: Omit<SimOptions, 'json' | 'shrink'>): AsyncGenerator<SeedSimulationReport> {
  if (workers > 1 && !wantsTranscript) {
    const moduleUrl = new URL('./simulate-seed.js', import.meta.url).href;
    return yield* runSeedsOnThreads<SeedSimulationReport>({ moduleUrl, task }, seeds, workers);
  }
  for (const seed of seeds) {
    const transcript = wantsTranscript ? new TranscriptLog() : undefined;
    const report = runSeedSimulation({ ...createSeedOptions(task, seed), transcript });
    for (const line of transcript?.lines() ?? []) console.log(line);
    yield report;
  }
}

/** Prints a seed's report: a JSON line with `--json`, and a description if the seed failed. */
function printReport(options: SimOptions, report: SeedSimulationReport): void {
  const { seed, verdict, reason } = report;
  const shrunk =
    verdict === 'violated' && options.shrink
      ? shrinkFailingFaults(createSeedOptions(options, seed), report)
      : null;
  if (options.json) printJson(options, report, shrunk);
  if (verdict !== 'violated' && verdict !== 'undecided') {
    if (options.seeds.length === 1 && !options.json) printReplayUrl(options, report);
    return;
  }
  showProgress('');
  console.error(`seed ${seed}: ${verdict}: ${reason}`);
  const byzantineNodes = Object.entries(report.byzantineNodes).map(
    ([node, strategies]) => `${node} (${strategies.join(', ')})`,
  );
  if (byzantineNodes.length > 0) console.error(`Byzantine nodes: ${byzantineNodes.join(', ')}`);
  console.error(`repeat: ${formatReproCommand(options, seed)}`);
  if (shrunk === null) printReplayUrl(options, report);
  else printShrunk(options, report, shrunk);
}

/**
 * Prints the URL that replays a simulation in the browser. Prints nothing for failure detector simulations or
 * with `--checkpoints`, because those cannot be replayed.
 */
function printReplayUrl(task: SimulationTask, report: SeedSimulationReport): void {
  if (task.checkpoints || findProtocol(task.protocol) === null) return;
  console.error(
    `to view it: npm start, then open http://localhost:3000/playground/?${formatSeedQuery(task, report)}`,
  );
}

function printJson(
  task: SimulationTask,
  { schedule, ...report }: SeedSimulationReport,
  shrunk: ShrinkResult | null,
): void {
  const smaller = shrunk && {
    shrunk: {
      repeat: formatReproCommand(toShrunkTask(task, shrunk), report.seed),
      faults: [...shrunk.faults],
      actions: shrunk.actions,
    },
  };
  console.log(JSON.stringify({ ...report, actions: schedule.length, ...smaller }));
}

function printShrunk(task: SimulationTask, { schedule }: SeedSimulationReport, shrunk: ShrinkResult): void {
  const { faults, actions, report, runs } = shrunk;
  console.error(
    `shrunk in ${runs} runs from ${schedule.length} actions to ${actions.length}, with fault kinds: ${[...faults].join(', ') || 'none'}`,
  );
  for (const action of actions)
    console.error(`  ${action.atMs.toFixed(3).padStart(10)} ms  ${formatScheduledFault(action)}`);
  console.error(`  then: ${report.reason}`);
  const shrunkTask = toShrunkTask(task, shrunk);
  console.error(`repeat: ${formatReproCommand(shrunkTask, report.seed)}`);
  printReplayUrl(shrunkTask, report);
}

/** Returns the task that reproduces a failing run after it has been shrunk to a minimal example. */
function toShrunkTask(
  task: SimulationTask,
  { steps, untilMs, faults, actions }: ShrinkResult,
): SimulationTask {
  return {
    ...task,
    steps,
    until: untilMs ?? task.until,
    faults,
    actions: new Set(actions.map(({ id }) => id)),
  };
}
