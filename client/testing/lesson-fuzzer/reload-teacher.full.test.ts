// @module-tag seeded

import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { describe, it } from 'vitest';
import { course } from '../../src/course/curriculum.js';
import { reloadCases, reloadTeacher } from './reload-teacher.js';

describe.each(course)('$id', (entry) => {
  it.for(
    Object.entries(reloadCases).flatMap(([name, reloads]) =>
      listSeeds([1], 1).map((seed) => ({ name, reloads, seed })),
    ),
  )('survives the teacher’s reload $name, seed $seed', ({ reloads, seed }) =>
    reloadTeacher(entry, seed, reloads),
  );
});
