import { expect, test } from 'vitest';
import { detectMutant } from './runner.js';

type Violations = Readonly<Record<number, string>>;

/** Searches four seeds for a violation of `agreement`, given the invariant that each failing seed violates. */
async function detect(recordedSeed: number, mutant: Violations, original: Violations = {}) {
  const simulated: string[] = [];
  const expected = { maxSeeds: 4, foundBy: ['agreement'] };
  const detection = await detectMutant(expected, recordedSeed, async function* (code, seeds) {
    for (const seed of seeds) {
      simulated.push(`${code} ${seed}`);
      const invariant = { mutant, original }[code][seed];
      yield { seed, violation: invariant === undefined ? null : { invariant, reason: 'a reason' } };
    }
  });
  return { detection, simulated };
}

test('simulates only the recorded seed if it still detects the mutant', async () => {
  expect(await detect(3, { 1: 'agreement', 3: 'agreement' })).toEqual({
    detection: { seed: 3, invariant: 'agreement' },
    simulated: ['mutant 3'],
  });
});

test('searches from seed 1 if the recorded seed is stale, and runs the new seed without the mutant', async () => {
  expect(await detect(2, { 1: 'progress', 3: 'agreement' })).toEqual({
    detection: { seed: 3, invariant: 'agreement' },
    simulated: ['mutant 2', 'mutant 1', 'mutant 3', 'original 3'],
  });
});

test('ignores a recorded seed above the limit', async () => {
  const { detection } = await detect(5, { 5: 'agreement' });
  expect(detection).toEqual({ problem: 'no violation of agreement in 4 seeds' });
});

test('does not count the violation of another invariant as a detection', async () => {
  const { detection } = await detect(1, { 2: 'progress' });
  expect(detection).toEqual({ problem: expect.stringContaining('seed 2 violated progress instead') });
});

test('does not count a seed that also fails without the mutant', async () => {
  const { detection } = await detect(1, { 2: 'agreement' }, { 2: 'agreement' });
  expect(detection).toEqual({ problem: 'seed 2 also fails without the mutant: a reason' });
});

test('does not count an undefined name in the mutant’s edits as a failed assertion', async () => {
  const reason = 'an internal assertion failed: ReferenceError: commitIndex is not defined';
  const detection = await detectMutant({ maxSeeds: 1, foundBy: ['node-assertion'] }, 1, async function* () {
    yield { seed: 1, violation: { invariant: 'node-assertion', reason } };
  });
  expect(detection).toEqual({ problem: expect.stringContaining('out of date') });
});
