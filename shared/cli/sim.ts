#!/usr/bin/env node
import { findProtocol } from '../src/registry.js';
import {
  createSeedOptions,
  formatScheduledFault,
  formatSeedQuery,
  type SeedSimulationOptions,
  type SeedSimulationReport,
  type ShrinkResult,
  type SimulationTask,
  shrinkFailingFaults,
  TranscriptLog,
} from '../src/simulator/index.js';
import { formatReproCommand, parseSimArguments } from './options.js';
import { runSeedsInOrder } from './seed-pool.js';
import { SimulationBatchSummary } from './summary.js';
import { createSameThreadSeedRunner, SeedWorkerPool } from './workers.js';

const options = parseSimArguments(process.argv.slice(2));
const transcript = options.transcript ? new TranscriptLog() : undefined;

function optionsOf(seed: number): SeedSimulationOptions {
  return { ...createSeedOptions(options, seed), transcript };
}

async function main(): Promise<number> {
  const startedMs = performance.now();
  const summary = new SimulationBatchSummary();
  const workers =
    options.workers > 1 && transcript === undefined ? new SeedWorkerPool(options, options.workers) : null;
  try {
    const runners = workers?.runners ?? [createSameThreadSeedRunner(optionsOf)];
    for await (const report of runSeedsInOrder(options.seeds, runners)) {
      summary.add(report);
      showProgress(summary.seeds);
      for (const line of transcript?.lines() ?? []) console.log(line);
      printReport(report);
      if (report.verdict === 'violated') break;
    }
  } finally {
    await workers?.close();
  }
  if (!options.json) {
    const seconds = (performance.now() - startedMs) / 1000;
    console.log(summary.format(seconds, options.workers));
  }
  return summary.passed ? 0 : 1;
}

/** Prints a seed's report: a JSON line with `--json`, and a description if the seed failed. */
function printReport(report: SeedSimulationReport): void {
  const isBad = report.verdict === 'violated' || report.verdict === 'undecided';
  const shrunk =
    report.verdict === 'violated' && options.shrink
      ? shrinkFailingFaults(optionsOf(report.seed), report)
      : null;
  if (options.json) printJson(report, shrunk);
  if (!isBad) {
    if (options.seeds.length === 1 && !options.json) printReplayUrl(options, report);
    return;
  }
  clearProgress();
  console.error(`seed ${report.seed}: ${report.verdict}: ${report.reason}`);
  const byzantineNodes = Object.entries(report.byzantineNodes).map(
    ([node, strategies]) => `${node} (${strategies.join(', ')})`,
  );
  if (byzantineNodes.length > 0) console.error(`Byzantine nodes: ${byzantineNodes.join(', ')}`);
  console.error(`repeat: ${formatReproCommand(options, report.seed)}`);
  if (shrunk !== null) printShrunk(shrunk, report);
  if (shrunk === null) printReplayUrl(options, report);
  else printReplayUrl({ ...options, ...toSeedTask(shrunk) }, shrunk.report);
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

function printJson({ schedule, ...report }: SeedSimulationReport, shrunk: ShrinkResult | null): void {
  const smaller =
    shrunk === null
      ? {}
      : { shrunk: { repeat: shrunkCommand(shrunk), faults: [...shrunk.faults], actions: shrunk.actions } };
  console.log(JSON.stringify({ ...report, actions: schedule.length, ...smaller }));
}

function printShrunk(shrunk: ShrinkResult, { schedule }: SeedSimulationReport): void {
  const { faults, actions, report, runs } = shrunk;
  console.error(
    `shrunk in ${runs} runs from ${schedule.length} actions to ${actions.length}, with fault kinds: ${[...faults].join(', ') || 'none'}`,
  );
  for (const action of actions)
    console.error(`  ${action.atMs.toFixed(3).padStart(10)} ms  ${formatScheduledFault(action)}`);
  console.error(`  then: ${report.reason}`);
  console.error(`repeat: ${shrunkCommand(shrunk)}`);
}

function shrunkCommand(shrunk: ShrinkResult): string {
  return formatReproCommand({ ...options, ...toSeedTask(shrunk) }, shrunk.report.seed);
}

/**
 * Returns the simulation options that reproduce a failing run after it has been shrunk to a minimal example.
 */
function toSeedTask({ steps, untilMs, faults, actions }: ShrinkResult): Partial<SimulationTask> {
  return { steps, until: untilMs ?? options.until, faults, actions: new Set(actions.map(({ id }) => id)) };
}

function showProgress(done: number): void {
  if (process.stderr.isTTY && !options.json)
    process.stderr.write(`\r${done} of ${options.seeds.length} seeds `);
}

function clearProgress(): void {
  if (process.stderr.isTTY && !options.json) process.stderr.write('\r\u001b[K');
}

main().then(
  (code) => {
    clearProgress();
    process.exitCode = code;
  },
  (error: unknown) => {
    clearProgress();
    console.error(error instanceof RangeError ? `error: ${error.message}` : error);
    process.exitCode = 1;
  },
);
