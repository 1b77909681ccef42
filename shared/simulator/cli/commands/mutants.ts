import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import * as v from 'valibot';
import { type ListedMutant, listMutants } from '../../mutants/index.js';
import { createWorkersOption } from '../arguments.js';
import { repositoryRoot } from '../bundle.js';
import { createSimulate, detectMutant } from '../mutation/runner.js';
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
  .addOption(createWorkersOption())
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

/** A mutant with a higher seed limit can take minutes to detect once its recorded seed is stale. */
const maxSampleSeeds = 200;

/**
 * Returns the mutants with these IDs or in these sets, or all mutants if `names` is empty. Throws a `RangeError`
 * that lists the alternatives to an unknown name.
 */
export function selectMutants(
  all: readonly ListedMutant[],
  names: readonly string[],
): readonly ListedMutant[] {
  if (names.length === 0) return all;
  return names.flatMap((name) => {
    const selected = all.filter(({ set, id }) => name === set || name === id);
    if (selected.length > 0) return selected;
    const sameSet = all.filter(({ set }) => name.startsWith(`${set}/`)).map(({ id }) => id);
    const known = sameSet.length > 0 ? sameSet : [...new Set(all.map(({ set }) => set))];
    throw new RangeError(`there is no mutant or set "${name}". Available: ${known.join(', ')}.`);
  });
}

/**
 * Returns one mutant per invariant: the one with the lowest seed limit among those that only this invariant may
 * detect. An invariant is left out if it has no such mutant within `maxSampleSeeds`.
 */
export function sampleMutants(mutants: readonly ListedMutant[]): readonly ListedMutant[] {
  const candidates = mutants
    .filter(({ foundBy, maxSeeds }) => foundBy.length === 1 && maxSeeds <= maxSampleSeeds)
    .sort((a, b) => a.maxSeeds - b.maxSeeds);
  return candidates.filter(
    (mutant) => mutant === candidates.find(({ foundBy }) => foundBy[0] === mutant.foundBy[0]),
  );
}

/** A generated file with the seed that last detected each mutant, by set and by name. It omits seed 1. */
const file = path.join(repositoryRoot, 'shared/simulator/mutants/detecting-seeds.json');
const FileSchema = v.record(v.string(), v.record(v.string(), v.number()));
type DetectingSeeds = v.InferOutput<typeof FileSchema>;

function readFile(): DetectingSeeds {
  return v.parse(FileSchema, JSON.parse(readFileSync(file, 'utf8')));
}

/** Returns the seed that last detected a mutant, or 1 if none is recorded. */
function readDetectingSeed({ set, name }: ListedMutant): number {
  return readFile()[set]?.[name] ?? 1;
}

/** Saves the seed that detects a mutant, and deletes the seeds of mutants that are not among `all`. */
function writeDetectingSeed(all: readonly ListedMutant[], mutant: ListedMutant, detectingSeed: number): void {
  const before = readFile();
  const after: DetectingSeeds = {};
  for (const { set, name, id } of all) {
    const seed = id === mutant.id ? detectingSeed : (before[set]?.[name] ?? 1);
    if (seed !== 1) after[set] = { ...after[set], [name]: seed };
  }
  writeFileSync(file, `${JSON.stringify(after, null, 2)}\n`);
}
