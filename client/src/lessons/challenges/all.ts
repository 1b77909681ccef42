import { adoptedValueChallenge } from './adopted-value/challenge.js';
import { causalOrderChallenge } from './causal-order/challenge.js';
import type { Challenge } from './challenge.js';
import { raftFigure8Challenge } from './figure-8/challenge.js';
import { lostEntryChallenge } from './lost-entry/challenge.js';
import { partialBroadcastChallenge } from './partial-broadcast/challenge.js';
import { pbftDivergenceChallenge } from './pbft-divergence/challenge.js';
import { primaryRotationChallenge } from './primary-rotation/challenge.js';
import { rescuedEntryChallenge } from './rescued-entry/challenge.js';
import { splitVoteChallenge } from './split-vote/challenge.js';
import { staleReadChallenge } from './stale-read/challenge.js';
import { underdogElectionChallenge } from './underdog-election/challenge.js';

/**
 * All challenges, easiest first. The keys are the ids used in URLs and in students' submitted answers.
 */
const registry = {
  partialBroadcast: partialBroadcastChallenge,
  underdogElection: underdogElectionChallenge,
  causalOrder: causalOrderChallenge,
  splitVote: splitVoteChallenge,
  lostEntry: lostEntryChallenge,
  rescuedEntry: rescuedEntryChallenge,
  adoptedValue: adoptedValueChallenge,
  primaryRotation: primaryRotationChallenge,
  staleRead: staleReadChallenge,
  figureEight: raftFigure8Challenge,
  pbftDivergence: pbftDivergenceChallenge,
};
export type ChallengeName = keyof typeof registry;
export const challenges: { readonly [Name in ChallengeName]: Challenge } = registry;
export const challengeNames = Object.keys(challenges) as readonly ChallengeName[];
