import type { ListedMutant } from '../../mutants/index.js';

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
