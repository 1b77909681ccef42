import { availableParallelism } from 'node:os';
import { Command, Option } from 'commander';
import { type ListedMutant, listMutants } from '../../mutants/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { readDetectingSeed, writeDetectingSeed } from '../mutation/detecting-seeds.js';
import { createSimulate, detectMutant } from '../mutation/runner.js';
import { sampleMutants, selectMutants } from '../mutation/selection.js';
import { loadRoomMutants } from '../room-fuzzer.js';
import { runInOrder } from '../seed-pool.js';

type Options = { readonly workers: number; readonly sample: boolean; readonly record: boolean };

export const mutantsCommand = new Command('mutants')
  .summary('check that the simulator and the room fuzzer detect deliberate bugs')
  .description(
    'Injects deliberate bugs into the protocols, the runtime, the failure detector and the room, one at a time. Each ' +
      'must violate an expected invariant within its number of seeds. The seed that detected it before is tried ' +
      'first. Exits with 1 if a mutant is not detected.',
  )
  .argument(
    '[names...]',
    'sets such as raft, detector and room, or mutants such as raft/vote-twice (default: all)',
  )
  .addOption(
    new Option('--workers <n>', 'number of threads')
      .argParser(createIntegerOptionParser(1, 256))
      .default(availableParallelism(), 'one per core'),
  )
  .option('--sample', 'check at most one quickly detected mutant per invariant', false)
  .option('--record', 'save the seeds that detect the mutants, to try them first next time', false)
  .action(async (names: string[], { workers, sample, record }: Options, command: Command) => {
    const all = listMutants(await loadRoomMutants());
    const selected = selectOrExit(all, names, command);
    const mutants = sample ? sampleMutants(selected) : selected;
    const threads = Math.max(1, Math.floor(workers / mutants.length));
    const runners = Array.from(
      { length: workers },
      () => (mutant: ListedMutant) =>
        checkMutant(mutant, threads, record ? (seed) => writeDetectingSeed(all, mutant, seed) : null),
    );
    let detected = 0;
    for await (const isDetected of runInOrder(mutants, runners)) if (isDetected) detected += 1;
    console.log(`${detected} of ${mutants.length} mutants detected`);
    if (detected < mutants.length) process.exitCode = 1;
  });

function selectOrExit(
  all: readonly ListedMutant[],
  names: readonly string[],
  command: Command,
): readonly ListedMutant[] {
  try {
    return selectMutants(all, names);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return command.error(`error: ${error.message}`);
  }
}

/** Simulates a mutant and prints the result. Resolves to whether the mutant was detected. */
async function checkMutant(
  mutant: ListedMutant,
  threads: number,
  record: ((seed: number) => void) | null,
): Promise<boolean> {
  const { id, description, maxSeeds } = mutant;
  const startedMs = performance.now();
  const recordedSeed = readDetectingSeed(mutant);
  // An edit that no longer applies must not prevent the other mutants from being checked.
  const detection = await detectMutant(mutant, recordedSeed, createSimulate(mutant, threads)).catch(
    (error: unknown) => ({ problem: String(error) }),
  );
  if ('problem' in detection) {
    console.error(`${id}: not detected: ${detection.problem}\nIt breaks this rule: ${description}`);
    console.error(`repeat: npm run mutants -- ${id}`);
    return false;
  }
  const { seed, invariant } = detection;
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
  console.log(`${id}: violates ${invariant} with seed ${seed} of ${maxSeeds} (${seconds} s)`);
  if (record !== null) record(seed);
  else if (seed !== recordedSeed)
    console.log(
      `note: seed ${recordedSeed} is stale. To save the new one: npm run mutants -- ${id} --record`,
    );
  return true;
}
