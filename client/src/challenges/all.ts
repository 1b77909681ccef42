import { adoptedValueChallenge } from './adopted-value.js';
import { raftFigure8Challenge } from './figure-8.js';
import { lostEntryChallenge } from './lost-entry.js';
import { partialBroadcastChallenge } from './partial-broadcast.js';
import { pbftDivergenceChallenge } from './pbft-divergence.js';
import { primaryRotationChallenge } from './primary-rotation.js';
import { rescuedEntryChallenge } from './rescued-entry.js';
import { splitVoteChallenge } from './split-vote.js';
import { staleReadChallenge } from './stale-read.js';
import { underdogElectionChallenge } from './underdog-election.js';

/** All challenges, easiest first. The keys are the ids used in URLs, answer lines and UI strings. */
export const challenges = {
  halfTheClass: partialBroadcastChallenge,
  adaWins: underdogElectionChallenge,
  nobodyWins: splitVoteChallenge,
  lostWord: lostEntryChallenge,
  savePizza: rescuedEntryChallenge,
  rescueRed: adoptedValueChallenge,
  lastInTurn: primaryRotationChallenge,
  oldNews: staleReadChallenge,
  threeHadIt: raftFigure8Challenge,
  twoTruths: pbftDivergenceChallenge,
} as const;
export type ChallengeName = keyof typeof challenges;
export const challengeNames = Object.keys(challenges) as readonly ChallengeName[];
