import { course } from '../../src/course/curriculum.js';
import { fuzzLesson } from './fuzz-lesson.js';

type FuzzCase = { readonly name: string; run(seed: number): Promise<void> };

/** Every lesson in a class. */
export const fuzzCases: readonly FuzzCase[] = [
  ...course.map((entry) => ({
    name: `${entry.id} in a class`,
    run: (seed: number) => fuzzLesson(entry, seed),
  })),
];
