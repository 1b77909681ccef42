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

/**
 * All challenges, easiest first. The keys are the ids used in URLs, students' submitted answers and UI
 * strings.
 */
export const challenges = {
  partialBroadcast: partialBroadcastChallenge,
  underdogElection: underdogElectionChallenge,
  splitVote: splitVoteChallenge,
  lostEntry: lostEntryChallenge,
  rescuedEntry: rescuedEntryChallenge,
  adoptedValue: adoptedValueChallenge,
  primaryRotation: primaryRotationChallenge,
  staleRead: staleReadChallenge,
  figureEight: raftFigure8Challenge,
  pbftDivergence: pbftDivergenceChallenge,
} as const;
export type ChallengeName = keyof typeof challenges;
export const challengeNames = Object.keys(challenges) as readonly ChallengeName[];

/**
 * The ids that challenges had in earlier versions of Quorate, which may still appear in students' submitted
 * answers.
 */
export const formerChallengeIds: { readonly [Name in ChallengeName]?: string } = {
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
