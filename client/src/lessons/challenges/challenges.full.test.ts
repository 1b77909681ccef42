import { nextInt, seedRandom } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import {
  failingAttempts,
  failureReasonsWithoutTraceEvent,
  playChallenge,
  referenceSolutions,
} from '../../../testing/challenges/solutions.js';
import { formerChallengeIds } from './all.js';
import { ChallengeAttempt, challengeNames, challenges, createChallengeSetup } from './index.js';

/** Student names. Each name seeds a differently randomised version of a challenge. */
const students = Array.from({ length: 60 }, (_, i) => `student ${i}`);

test.each(challengeNames)(
  'the reference solution solves the challenge %s in 60 differently randomised versions',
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

const movesPerRun = 5;
const runs = 200;

test.each(challengeNames.slice(2))('random moves solve %s in fewer than 5% of attempts', async (name) => {
  const challenge = challenges[name];
  // Seeding with the original id keeps the sample the same when a challenge is renamed.
  const rng = seedRandom(1, formerChallengeIds[name] ?? name);
  /**
   * Cache of results, keyed by the sequence of moves so far, because many random attempts start with the same
   * moves.
   */
  const decided = new Map<string, boolean>();
  let solved = 0;
  for (let run = 0; run < runs; run++) {
    const moves = Array.from({ length: movesPerRun }, () => nextInt(rng, 0, challenge.moves.length - 1));
    const prefixes = moves.map((_, i) => moves.slice(0, i + 1).join());
    const known = prefixes.find((prefix) => decided.has(prefix));
    if (known === undefined) {
      const attempt = await ChallengeAttempt.begin(createChallengeSetup(challenge, 'anybody'));
      let state = 'open';
      for (const move of moves) if (state === 'open') state = (await attempt.makeMove(move)).state;
      decided.set(attempt.moves.join(), state === 'solved');
    }
    const end = prefixes.find((prefix) => decided.has(prefix)) ?? '';
    if (decided.get(end) === true) solved += 1;
  }
  expect(solved / runs).toBeLessThan(0.05);
});
