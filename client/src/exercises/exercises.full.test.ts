import { nextInt, seedRandom } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import { exercisesEn } from '../strings/exercises.en.js';
import { Attempt, beginningOf, exerciseNames, exercises } from './index.js';
import { comesTo, failures, solutions, withoutMoment } from './testing/tries.js';

/** A large school. */
const students = Array.from({ length: 100 }, (_, i) => `student ${i}`);

test.each(exerciseNames)('%s: its beginning is the one described, whoever tries it', async (name) => {
  const unsolved: string[] = [];
  for (const student of students)
    if ((await comesTo(name, solutions[name], student)).is !== 'solved') unsolved.push(student);
  expect(unsolved).toEqual([]);
});

test.each(exerciseNames)('%s: what should fail does, says why, and where', async (name) => {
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

test.each(exerciseNames.slice(2))('%s is hardly ever solved by pressing anything', async (name) => {
  const exercise = exercises[name];
  const chance = seedRandom(1, name);
  /** By the moves that led there: many runs begin alike. */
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
