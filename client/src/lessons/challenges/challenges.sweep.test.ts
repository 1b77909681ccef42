import { nextInt, seedRandom } from '@quorate/shared/core';
import { expect, test } from 'vitest';
import {
  ChallengeAttempt,
  type ChallengeName,
  challengeNames,
  challenges,
  createChallengeSetup,
} from './index.js';

const movesPerRun = 5;
const runs = 200;
const formerChallengeIds: { readonly [Name in ChallengeName]?: string } = {
  partialBroadcast: 'halfTheClass',
  underdogElection: 'adaWins',
  splitVote: 'nobodyWins',
  lostEntry: 'lostWord',
  rescuedEntry: 'savePizza',
  adoptedValue: 'rescueRed',
  primaryRotation: 'lastInTurn',
  staleRead: 'oldNews',
  figureEight: 'threeHadIt',
  pbftDivergence: 'twoTruths',
};

test.each(challengeNames.slice(2))('random moves solve %s in fewer than 5% of attempts', async (name) => {
  const challenge = challenges[name];
  // The sample is fixed, because a fresh one could exceed the limit by chance.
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
