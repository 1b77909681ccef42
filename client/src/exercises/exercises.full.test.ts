import { nextInt, seedRandom } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { exercisesEn } from '../strings/exercises.en.js';
import { Attempt, beginningOf, exerciseNames, exercises } from './index.js';
import { comesTo, failures, solutions, withoutMoment } from './testing/tries.js';

/** Student names, each of which seeds a different variant. */
const students = Array.from({ length: 100 }, (_, i) => `student ${i}`);

test.each(exerciseNames)('the reference solution of %s works for 100 different student names', async (name) => {
  const unsolved: string[] = [];
  for (const student of students)
    if ((await comesTo(name, solutions[name], student)).is !== 'solved') unsolved.push(student);
  expect(unsolved).toEqual([]);
});

test.each(exerciseNames)('known wrong solutions of %s fail with the expected explanation and decisive event', async (name) => {
  for (const [is, because, ...moves] of failures[name]) {
    expect(exercisesEn.all[name]?.because).toHaveProperty(because);
    for (const student of students.slice(0, 5)) {
      const verdict = await comesTo(name, moves, student);
      expect(verdict, `${moves} of ${student}`).toMatchObject({ is, because });
      expect(verdict.turn === undefined, `${moves} of ${student}`).toBe(withoutMoment.has(because));
    }
  }
});

const pressesMax = 5;
const runs = 1_000;

test.each(exerciseNames.slice(2))('random moves solve %s in fewer than 5% of attempts', async (name) => {
  const exercise = exercises[name];
  const chance = seedRandom(1, name);
  /** Caches results by move prefix, because many runs start with the same moves. */
  const decided = new Map<string, boolean>();
  let solved = 0;
  for (let run = 0; run < runs; run++) {
    const moves = Array.from({ length: pressesMax }, () => nextInt(chance, 0, exercise.moves.length - 1));
    const beginnings = moves.map((_, i) => moves.slice(0, i + 1).join());
    const known = beginnings.find((beginning) => decided.has(beginning));
    if (known === undefined) {
      const attempt = await Attempt.begin(beginningOf(exercise, 'anybody'));
      let is = 'open';
      for (const move of moves) if (is === 'open') is = (await attempt.replay([move])).is;
      decided.set(attempt.moves.join(), is === 'solved');
    }
    const end = beginnings.find((beginning) => decided.has(beginning)) ?? '';
    if (decided.get(end) === true) solved += 1;
  }
  expect(solved / runs).toBeLessThan(0.05);
});
