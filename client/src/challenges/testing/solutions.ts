import {
  ChallengeAttempt,
  type ChallengeName,
  type ChallengeVerdict,
  challenges,
  createChallengeSetup,
} from '../index.js';

/** One solution for each challenge, as move names. It works for every student's variant. */
export const referenceSolutions: { readonly [Name in ChallengeName]: readonly string[] } = {
  halfTheClass: ['cutHalf', 'saysHello', 'crash'],
  adaWins: ['stands', 'slowRival', 'goOn'],
  nobodyWins: ['crossed', 'firstTimesOut', 'otherTimesOut', 'goOn'],
  lostWord: ['cutOff', 'crash', 'openAgain', 'repair'],
  savePizza: ['cutOne', 'cutOther', 'openAgain', 'repair'],
  rescueRed: ['openAgain', 'repair', 'cutOff', 'asksBlue'],
  lastInTurn: [
    'crashLeader',
    'sayTea',
    'bringBack',
    'crashLeader',
    'sayTea',
    'bringBack',
    'crashLeader',
    'sayTea',
  ],
  oldNews: ['slowClock', 'cutOff', 'changes', 'reads'],
  threeHadIt: ['crash', 'openAgain', 'lastTimesOut', 'lastTimesOut'],
  twoTruths: ['openAgain', 'leaderEquivocates', 'otherEquivocates', 'twoWords'],
};

/** Move sequences that do not solve each challenge, as `[verdict, explanation key, ...move names]`. */
export const failingAttempts: {
  readonly [Name in ChallengeName]: readonly (readonly [string, string, ...string[]])[];
} = {
  halfTheClass: [
    ['open', 'allHave', 'saysHello'],
    ['lost', 'nobodyHas', 'crash'],
    ['open', 'repeats', 'cutHalf', 'saysHello'],
    ['open', 'allHave', 'cutHalf', 'saysHello', 'repair'],
  ],
  adaWins: [
    ['lost', 'tookVote', 'goOn'],
    ['lost', 'tookVote', 'stands', 'goOn'],
    ['lost', 'tookVote', 'slowRival', 'goOn'],
  ],
  nobodyWins: [
    ['open', 'tookVote', 'goOn'],
    ['open', 'tookVote', 'firstTimesOut', 'otherTimesOut', 'goOn'],
    ['open', 'tookVote', 'crossed', 'firstTimesOut', 'goOn'],
  ],
  lostWord: [
    ['lost', 'decided', 'crash'],
    ['lost', 'askedAgain', 'cutOff', 'repair'],
  ],
  savePizza: [
    ['lost', 'newEpoch', 'openAgain'],
    ['lost', 'newEpoch', 'repair'],
    ['lost', 'newEpoch', 'cutOne', 'openAgain'],
    ['lost', 'newEpoch', 'cutOne', 'cutOther', 'repair'],
  ],
  rescueRed: [
    ['lost', 'free', 'asksBlue'],
    ['lost', 'free', 'openAgain', 'repair', 'asksBlue'],
    ['open', 'tooFew', 'cutOff', 'asksBlue'],
    ['open', 'tooFew', 'openAgain', 'cutOff', 'asksBlue'],
    ['lost', 'free', 'openAgain', 'cutOff', 'asksBlue', 'repair'],
  ],
  lastInTurn: [
    ['open', 'nobodyMisses', 'crashLeader'],
    ['open', 'toleratesOne', 'crashLeader', 'sayTea'],
    ['open', 'otherLed', 'sayTea'],
    ['open', 'twoAreDown', 'crashLeader', 'sayTea', 'crashLeader', 'sayTea'],
  ],
  oldNews: [
    ['open', 'stillTrue', 'reads'],
    ['open', 'isTrue', 'changes', 'reads'],
    ['open', 'noAnswer', 'cutOff', 'changes', 'reads'],
  ],
  threeHadIt: [
    ['lost', 'decided', 'openAgain'],
    ['lost', 'decided', 'crash', 'otherTimesOut'],
    ['open', 'hasVoted', 'crash', 'openAgain', 'lastTimesOut'],
  ],
  twoTruths: [
    ['open', 'isDown', 'otherEquivocates'],
    ['open', 'twoLie', 'openAgain', 'leaderEquivocates', 'otherEquivocates'],
    ['open', 'isBehind', 'openAgain', 'leaderEquivocates', 'twoWords', 'otherEquivocates', 'twoWords'],
    ['open', 'nobodyLies', 'openAgain', 'twoWords'],
    ['open', 'oneLies', 'openAgain', 'leaderEquivocates', 'twoWords', 'twoWords'],
    ['open', 'oneLies', 'openAgain', 'otherEquivocates', 'twoWords', 'twoWords'],
  ],
};

/** Explanation keys that describe a state rather than an event, so their verdicts have no decisive event. */
export const reasonsWithoutEvent: ReadonlySet<string> = new Set(['isDown', 'twoLie']);

/** Plays the named moves in a student's variant of a challenge and returns the verdict. */
export async function playChallenge(
  name: ChallengeName,
  moves: readonly string[],
  student = 'Minji',
): Promise<ChallengeVerdict> {
  const attempt = await ChallengeAttempt.begin(createChallengeSetup(challenges[name], student));
  const names: readonly string[] = attempt.challenge.moves.map((move) => move.name);
  return attempt.replay(moves.map((move) => names.indexOf(move)));
}
