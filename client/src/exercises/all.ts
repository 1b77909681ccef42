import { underdogElectionChallenge } from './ada-wins.js';
import { partialBroadcastChallenge } from './half-the-class.js';
import { primaryRotationChallenge } from './last-in-turn.js';
import { lostEntryChallenge } from './lost-word.js';
import { splitVoteChallenge } from './nobody-wins.js';
import { staleReadChallenge } from './old-news.js';
import { adoptedValueChallenge } from './rescue-red.js';
import { rescuedEntryChallenge } from './save-pizza.js';
import { raftFigure8Challenge } from './three-had-it.js';
import { pbftDivergenceChallenge } from './two-truths.js';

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
