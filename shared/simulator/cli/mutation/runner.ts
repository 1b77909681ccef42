import type { ListedMutant, MutantTask, SeedResult } from '../../mutants/index.js';
import { bundleForNode } from '../bundle.js';
import { defaultRoomSteps, roomFuzzerEntry } from '../room-fuzzer.js';
import { listSeeds, runSeedsOnThreads } from '../seed-pool.js';
import { defaultTask } from '../simulation/options.js';

/** The seed that detects a mutant and the invariant that it violates, or the reason why there is none. */
export type Detection = { readonly seed: number; readonly invariant: string } | { readonly problem: string };

/** Simulates seeds in order, either with a mutant's edits or on the original code. */
export type Simulate = (code: 'mutant' | 'original', seeds: readonly number[]) => AsyncIterable<SeedResult>;

/**
 * Searches for a seed with which a mutant violates one of its expected invariants. Tries `recordedSeed` first, and
 * then the seeds from 1 to the mutant's `maxSeeds`.
 */
export async function detectMutant(
  { maxSeeds, foundBy }: Pick<ListedMutant, 'maxSeeds' | 'foundBy'>,
  recordedSeed: number,
  simulate: Simulate,
): Promise<Detection> {
  const seeds = new Set([Math.min(recordedSeed, maxSeeds), ...listSeeds(1, maxSeeds)]);
  let other = '';
  for await (const { seed, violation } of simulate('mutant', [...seeds])) {
    if (violation === null) continue;
    const { invariant, reason } = violation;
    // Edits are not type-checked, and a misspelt name would otherwise count as a failed assertion.
    if (reason.includes('ReferenceError')) return { problem: `its edits are out of date: ${reason}` };
    if (!foundBy.includes(invariant)) {
      other ||= `; seed ${seed} violated ${invariant} instead: ${reason}`;
      continue;
    }
    // A new seed shows nothing about the mutant if the original code fails with it too.
    if (seed !== recordedSeed) {
      for await (const original of simulate('original', [seed])) {
        if (original.violation !== null)
          return { problem: `seed ${seed} also fails without the mutant: ${original.violation.reason}` };
      }
    }
    return { seed, invariant };
  }
  return { problem: `no violation of ${foundBy.join(' or ')} in ${maxSeeds} seeds${other}` };
}

/** Returns the function that runs a mutant's simulation, from a bundle, on the given number of threads. */
export function createSimulate(mutant: ListedMutant, threads: number): Simulate {
  const { sourceFolder, entry, task } = describeSimulation(mutant);
  const edits = mutant.edits.map((edit) => ({ ...edit, file: `${sourceFolder}/${edit.file}` }));
  return async function* (code, seeds) {
    const { moduleUrl, remove } = await bundleForNode(entry, code === 'mutant' ? edits : []);
    try {
      yield* runSeedsOnThreads<SeedResult>({ moduleUrl, task }, seeds, threads);
    } finally {
      remove();
    }
  };
}

/** Returns the folder that a mutant edits, the module that exports `runSeed(task, seed)`, and the task. */
function describeSimulation({ set, nodes = defaultTask.nodes, byzantineStrategy }: ListedMutant) {
  if (set === 'room')
    return { sourceFolder: 'client/src', entry: roomFuzzerEntry, task: { steps: defaultRoomSteps } };
  const task: MutantTask = { ...defaultTask, protocol: set, nodes, byzantineStrategy };
  return { sourceFolder: 'shared', entry: 'shared/simulator/mutants/simulate-seed.ts', task };
}
