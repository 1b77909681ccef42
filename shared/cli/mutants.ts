#!/usr/bin/env node
import {
  type Mutant,
  type MutantResult,
  runMutantOnThread,
  simulationStepsPerSeed,
} from '../mutants/index.js';
import { faultKinds, maxFaultPhaseMs } from '../src/simulator/index.js';
import { parseMutantsArguments } from './mutants-options.js';
import { describeUnexpectedResult, formatMutantsTable } from './mutants-table.js';
import { runSeedsInOrder } from './seed-pool.js';
import { SimulationBatchSummary } from './summary.js';
import { SeedWorkerPool } from './workers.js';

const options = parseMutantsArguments(process.argv.slice(2));
/**
 * Sets how many seeds the protocol must pass without any injected bug: this factor times the most seeds that
 * any mutant is given.
 */
const baselineFactor = 10;

async function main(): Promise<number> {
  const { mutants, protocol, workers, json } = options;
  const findings: MutantResult[] = [];
  const problems: string[] = [];
  const huntNext = (at: number): Promise<MutantResult> =>
    runMutantOnThread({ protocol, mutant: mutantAt(at) });
  const runners = Array.from({ length: workers }, () => huntNext);
  for await (const finding of runSeedsInOrder([...mutants.keys()], runners)) {
    const problem = describeUnexpectedResult(mutantAt(findings.length), finding);
    findings.push(finding);
    if (problem !== null) problems.push(problem);
    if (json) console.log(JSON.stringify(finding));
    else showProgress(`${findings.length} of ${mutants.length} mutants`);
  }
  showProgress('');
  if (!json) console.log(formatMutantsTable(mutants, findings));
  for (const problem of problems) console.error(problem);
  const isClean = options.baseline ? await runBaseline() : true;
  return problems.length === 0 && isClean ? 0 : 1;
}

function mutantAt(at: number): Mutant {
  const mutant = options.mutants[at];
  if (mutant === undefined) throw new RangeError(`There is no mutant at index ${at}.`);
  return mutant;
}

/**
 * Simulates the unmutated protocol at each cluster size that a mutant uses. Returns whether all seeds passed.
 */
async function runBaseline(): Promise<boolean> {
  const { mutants } = options;
  let isClean = true;
  for (const nodes of new Set(mutants.map((mutant) => mutant.nodes))) {
    const bounds = mutants.filter((mutant) => mutant.nodes === nodes).map(({ maxSeeds }) => maxSeeds);
    if (!(await runOriginal(nodes, baselineFactor * Math.max(...bounds)))) isClean = false;
  }
  return isClean;
}

async function runOriginal(nodes: number, count: number): Promise<boolean> {
  const { protocol, workers, json } = options;
  const startedMs = performance.now();
  const summary = new SimulationBatchSummary();
  const task = {
    protocol,
    nodes,
    steps: simulationStepsPerSeed,
    until: maxFaultPhaseMs,
    faults: new Set(faultKinds),
  };
  const threads = new SeedWorkerPool(
    { ...task, byzantineNodes: 'sampled', actions: null, checkpoints: false },
    workers,
  );
  try {
    const seeds = Array.from({ length: count }, (_, i) => i + 1);
    for await (const report of runSeedsInOrder(seeds, threads.runners)) {
      summary.add(report);
      showProgress(`${summary.seeds} of ${count} seeds of the original ${protocol}`);
      const { verdict, seed, reason } = report;
      if (verdict !== 'violated' && verdict !== 'undecided') continue;
      console.error(`original protocol, ${nodes} nodes, seed ${seed}: ${verdict}: ${reason}`);
    }
  } finally {
    await threads.close();
  }
  showProgress('');
  const seconds = (performance.now() - startedMs) / 1000;
  if (json) console.log(JSON.stringify({ unbroken: protocol, nodes, seeds: count, clean: summary.passed }));
  else console.log(`\noriginal protocol, ${nodes} nodes: ${summary.format(seconds, workers)}`);
  return summary.passed;
}

/** Overwrites the progress line. Prints nothing if stderr is not a terminal or the output is JSON. */
function showProgress(text: string): void {
  if (process.stderr.isTTY && !options.json) process.stderr.write(`\r\u001b[K${text}`);
}

process.exitCode = await main();
