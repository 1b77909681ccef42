import { nextInt, seedRandom } from '@quorate/shared/core';
import { onTestFinished, vi } from 'vitest';
import { course, labs } from '../../src/course/curriculum.js';
import { fuzzLabRound } from './fuzz-lab.js';
import { fuzzLesson } from './fuzz-lesson.js';

type FuzzCase = { readonly name: string; run(seed: number): Promise<void> };

/** Every lesson in a class, and every round of every lab. */
export const fuzzCases: readonly FuzzCase[] = [
  ...course.map((entry) => ({
    name: `${entry.id} in a class`,
    run: (seed: number) => fuzzLesson(entry, seed),
  })),
  ...Object.entries(labs).flatMap(([id, lab]) =>
    lab.rounds.map((_, i) => ({
      name: `${id} in round ${i + 1}`,
      run: (seed: number) => {
        seedSecretRoles(seed);
        return fuzzLabRound(id, lab, i + 1, seed);
      },
    })),
  ),
];

function seedSecretRoles(seed: number): void {
  const rng = seedRandom(seed, 'roles');
  const spy = vi.spyOn(crypto, 'getRandomValues').mockImplementation((array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.set(bytes.map(() => nextInt(rng, 0, 255)));
    return array;
  });
  onTestFinished(() => spy.mockRestore());
}
