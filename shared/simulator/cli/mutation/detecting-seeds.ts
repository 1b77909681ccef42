import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as v from 'valibot';
import type { ListedMutant } from '../../mutants/index.js';
import { repositoryRoot } from '../bundle.js';

/** A generated file with the seed that last detected each mutant, by set and by name. It omits seed 1. */
const file = path.join(repositoryRoot, 'shared/simulator/mutants/detecting-seeds.json');
const FileSchema = v.record(v.string(), v.record(v.string(), v.number()));
type DetectingSeeds = v.InferOutput<typeof FileSchema>;

function readFile(): DetectingSeeds {
  return v.parse(FileSchema, JSON.parse(readFileSync(file, 'utf8')));
}

/** Returns the seed that last detected a mutant, or 1 if none is recorded. */
export function readDetectingSeed({ set, name }: ListedMutant): number {
  return readFile()[set]?.[name] ?? 1;
}

/** Saves the seed that detects a mutant, and deletes the seeds of mutants that are not among `all`. */
export function writeDetectingSeed(
  all: readonly ListedMutant[],
  mutant: ListedMutant,
  detectingSeed: number,
): void {
  const before = readFile();
  const after: DetectingSeeds = {};
  for (const { set, name, id } of all) {
    const seed = id === mutant.id ? detectingSeed : (before[set]?.[name] ?? 1);
    if (seed !== 1) after[set] = { ...after[set], [name]: seed };
  }
  writeFileSync(file, `${JSON.stringify(after, null, 2)}\n`);
}
