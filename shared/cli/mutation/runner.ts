import type { Command } from 'commander';
import type { BaseMutant, SeedResult } from '../../mutants/index.js';
import { bundleForNode } from '../bundle.js';
import { showProgress } from '../output.js';
import { listSeeds, runInOrder, runSeedsOnThreads } from '../seed-pool.js';
import { readDetectingSeeds, writeDetectingSeeds } from './detecting-seeds.js';
import {
  describeUnexpectedResult,
  formatMutantsTable,
  type MutantOutcome,
  type MutantResult,
} from './report.js';

/** The simulation that must detect a set of mutants. Its paths are relative to the repository's root. */
export type MutantSimulation<M extends BaseMutant> = {
  /** The name of the set of mutants: a protocol, or `room`. */
  readonly name: string;
  /** The folder that contains the files that the mutants edit. */
  readonly sourceFolder: string;
  /** The module that exports `runSeed(task, seed)`, which returns a `SeedResult`. */
  readonly entry: string;
  readonly createTask: (mutant: M) => unknown;
};

/** Returns the mutants in a comma-separated list of names. Prints a message and exits for an unknown name. */
export function selectMutants<M extends BaseMutant>(all: readonly M[], names: string, command: Command): M[] {
  return names.split(',').map((name) => {
    const mutant = all.find((each) => each.name === name.trim());
    if (mutant !== undefined) return mutant;
    const known = all.map((each) => each.name).join(', ');
    return command.error(`error: there is no mutant "${name}". Available: ${known}.`);
  });
}

/**
 * Simulates each mutant and prints the results. Resolves to whether every mutant was detected by one of its
 * expected invariants.
 */
export async function checkMutants<M extends BaseMutant>(
  mutants: readonly M[],
  simulation: MutantSimulation<M>,
  { workers, json, record }: { readonly workers: number; readonly json: boolean; readonly record: boolean },
): Promise<boolean> {
  const threadsPerMutant = Math.max(1, Math.floor(workers / mutants.length));
  const detectingSeeds = readDetectingSeeds(simulation.name);
  const run = async (mutant: M) => ({
    mutant,
    result: await runMutant(mutant, simulation, threadsPerMutant, detectingSeeds.get(mutant.name)),
  });
  const outcomes: MutantOutcome[] = [];
  for await (const outcome of runInOrder(
    mutants,
    Array.from({ length: workers }, () => run),
  )) {
    outcomes.push(outcome);
    if (json) console.log(JSON.stringify(outcome.result));
    else showProgress(`${outcomes.length} of ${mutants.length} mutants`);
  }
  showProgress('');
  const results = outcomes.map(({ result }) => result);
  if (record) writeDetectingSeeds(simulation.name, results);
  if (!json) console.log(formatMutantsTable(outcomes));
  const problems = outcomes.flatMap((outcome) => describeUnexpectedResult(outcome) ?? []);
  for (const problem of problems) console.error(problem);
  return problems.length === 0;
}

/**
 * Simulates a mutant with the seed that detected it last time. If that seed no longer does, tries seeds from 1
 * upwards until an invariant is violated or `maxSeeds` is reached.
 */
async function runMutant<M extends BaseMutant>(
  mutant: M,
  { sourceFolder, entry, createTask }: MutantSimulation<M>,
  threads: number,
  lastSeed: number | undefined,
): Promise<MutantResult> {
  const { name, maxSeeds, foundBy } = mutant;
  const startedMs = performance.now();
  const seconds = (): number => (performance.now() - startedMs) / 1000;
  const edits = mutant.edits.map((edit) => ({ ...edit, file: `${sourceFolder}/${edit.file}` }));
  const { moduleUrl, remove } = await bundleForNode(entry, edits);
  const search = async (seeds: readonly number[]): Promise<MutantResult> => {
    const job = { moduleUrl, task: createTask(mutant) };
    for await (const { seed, violation } of runSeedsOnThreads<SeedResult>(job, seeds, threads)) {
      if (violation === null) continue;
      const verdict = foundBy.includes(violation.invariant) ? 'found' : 'wrong-invariant';
      return { name, verdict, ...violation, seed, seconds: seconds() };
    }
    return { name, verdict: 'not-found', invariant: null, reason: '', seed: null, seconds: seconds() };
  };
  try {
    const repeated = lastSeed !== undefined && lastSeed <= maxSeeds ? await search([lastSeed]) : null;
    return repeated?.verdict === 'found' ? repeated : await search(listSeeds(1, maxSeeds));
  } finally {
    remove();
  }
}
