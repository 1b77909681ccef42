import { nextFloat, nextUint32, type RandomState, seedRandom } from '@quorate/shared/core';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { listExampleNames } from '../../model/membership/example-names.js';
import { toStudentNameKey } from './answers.js';
import type { Challenge } from './challenge.js';

export { type ChallengeName, challengeNames, challenges } from './all.js';
export {
  type ChallengeAnswer,
  formatStudentAnswer,
  maxMovesPerAttempt,
  normaliseStudentName,
  parseStudentAnswers,
} from './answers.js';
export { ChallengeAttempt } from './attempt.js';
export type { Challenge, ChallengeVerdict } from './challenge.js';

const seed = 1;
/** The teacher, followed by the students. */
const people = listExampleNames(6);

/** A challenge and a fresh cluster in which to attempt it. */
export type ChallengeSetup = { readonly challenge: Challenge; readonly cluster: SimulatedCluster };

/**
 * Creates a randomised version of a challenge, using the student's name as the seed. Node roles and the order
 * of the offered moves vary, so a copied solution rarely works.
 */
export function createChallengeSetup(challenge: Challenge, name: string): ChallengeSetup {
  const rng = seedRandom(seed, toStudentNameKey(name));
  const names = [...people.slice(0, 1), ...shuffled(rng, people.slice(1))].slice(0, challenge.nodeCount);
  const cluster = new SimulatedCluster({ names, seed: nextUint32(rng), revealsByzantineNodes: true });
  return { challenge: { ...challenge, moves: shuffled(rng, challenge.moves) }, cluster };
}

/**
 * Returns a shuffled copy of `items`. Do not replace it with the shuffle in `shared`, whose different order
 * would invalidate the answers that students have already submitted.
 */
function shuffled<Item>(rng: RandomState, items: readonly Item[]): readonly Item[] {
  const keyed = items.map((item) => ({ item, at: nextFloat(rng) }));
  return keyed.sort((a, b) => a.at - b.at).map(({ item }) => item);
}
