import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as v from 'valibot';
import { repositoryRoot } from '../bundle.js';
import type { MutantResult } from './report.js';

/** A generated file with the seed that last detected each mutant, by set of mutants and by name. */
const file = path.join(repositoryRoot, 'shared/mutants/detecting-seeds.json');
const FileSchema = v.record(v.string(), v.record(v.string(), v.number()));

function readFile(): v.InferOutput<typeof FileSchema> {
  return v.parse(FileSchema, JSON.parse(readFileSync(file, 'utf8')));
}

/**
 * Returns the seed that last detected each mutant in a set. Mutants detected by seed 1 are omitted, because
 * the search starts there anyway.
 */
export function readDetectingSeeds(set: string): ReadonlyMap<string, number> {
  return new Map(Object.entries(readFile()[set] ?? {}));
}

/** Saves the seed that detected each mutant in `results`. The saved seeds of all other mutants are kept. */
export function writeDetectingSeeds(set: string, results: readonly MutantResult[]): void {
  const seeds = new Map(readDetectingSeeds(set));
  for (const { name, verdict, seed } of results) {
    if (verdict !== 'found' || seed === null) continue;
    if (seed === 1) seeds.delete(name);
    else seeds.set(name, seed);
  }
  writeFileSync(file, `${JSON.stringify({ ...readFile(), [set]: Object.fromEntries(seeds) }, null, 2)}\n`);
}
