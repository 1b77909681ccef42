import { listSeeds } from '@quorate/shared/testing/seeds';
import { expect, test } from 'vitest';
import {
  failingAttempts,
  failureReasonsWithoutTraceEvent,
  playChallenge,
  referenceSolutions,
} from '../../../testing/challenges/solutions.js';
import { challengeNames, challenges } from './index.js';

/** Student names. Each name seeds a differently randomised version of a challenge. */
const students = listSeeds([0, 1], 30).map((seed) => `student ${seed}`);

test.each(challengeNames)(
  'the reference solution solves the challenge %s in differently randomised versions',
  async (name) => {
    const unsolved: string[] = [];
    for (const student of students)
      if ((await playChallenge(name, referenceSolutions[name], student)).state !== 'solved')
        unsolved.push(student);
    expect(unsolved).toEqual([]);
  },
);

test.each(challengeNames)(
  'known wrong solutions of the challenge %s fail with the expected explanation',
  async (name) => {
    for (const [state, reason, ...moves] of failingAttempts[name]) {
      expect(challenges[name].text.value.reasons).toHaveProperty(reason);
      for (const student of students.slice(0, 5)) {
        const verdict = await playChallenge(name, moves, student);
        expect(verdict, `${moves} of ${student}`).toMatchObject({ state, reason });
        expect(verdict.decisiveEvent === undefined, `${moves} of ${student}`).toBe(
          failureReasonsWithoutTraceEvent.has(reason),
        );
      }
    }
  },
);

test('a replica that one Byzantine node misled catches up, so a second one can still make it diverge', async () => {
  const moves = ['restart', 'leaderEquivocates', 'submitTwo', 'otherEquivocates', 'submitTwo'];
  for (const student of students.slice(0, 5))
    expect(await playChallenge('pbftDivergence', moves, student)).toMatchObject({ state: 'solved' });
});
