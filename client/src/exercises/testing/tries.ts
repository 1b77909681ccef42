import { Attempt, beginningOf, type ExerciseName, exercises, type Verdict } from '../index.js';

/** One solution for each challenge, as move names. It works for every student's variant. */
export const solutions: { readonly [Name in ExerciseName]: readonly string[] } = {
  halfTheClass: ['cutHalf', 'saysHello', 'crash'],
  adaWins: ['stands', 'slowRival', 'goOn'],
  nobodyWins: ['crossed', 'oneStands', 'otherStands', 'goOn'],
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
  threeHadIt: ['crash', 'openAgain', 'lastStands', 'lastStands'],
  twoTruths: ['openAgain', 'leaderLies', 'otherLies', 'twoWords'],
};

/** Move sequences that do not solve each challenge, as `[verdict, explanation key, ...move names]`. */
export const failures: {
  readonly [Name in ExerciseName]: readonly (readonly [string, string, ...string[]])[];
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
    ['open', 'tookVote', 'oneStands', 'otherStands', 'goOn'],
    ['open', 'tookVote', 'crossed', 'oneStands', 'goOn'],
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
    ['open', 'bearsOne', 'crashLeader', 'sayTea'],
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
    ['lost', 'decided', 'crash', 'otherStands'],
    ['open', 'hasVoted', 'crash', 'openAgain', 'lastStands'],
  ],
  twoTruths: [
    ['open', 'isDown', 'otherLies'],
    ['open', 'twoLie', 'openAgain', 'leaderLies', 'otherLies'],
    ['open', 'isBehind', 'openAgain', 'leaderLies', 'twoWords', 'otherLies', 'twoWords'],
    ['open', 'nobodyLies', 'openAgain', 'twoWords'],
    ['open', 'oneLies', 'openAgain', 'leaderLies', 'twoWords', 'twoWords'],
    ['open', 'oneLies', 'openAgain', 'otherLies', 'twoWords', 'twoWords'],
  ],
};

/** Explanation keys that describe a state rather than an event, so their verdicts have no decisive event. */
export const withoutMoment: ReadonlySet<string> = new Set(['isDown', 'twoLie']);

/** Plays the named moves in a student's variant of a challenge and returns the verdict. */
export async function comesTo(
  name: ExerciseName,
  moves: readonly string[],
  student = 'Minji',
): Promise<Verdict> {
  const attempt = await Attempt.begin(beginningOf(exercises[name], student));
  const names: readonly string[] = attempt.exercise.moves.map((move) => move.name);
  return attempt.replay(moves.map((move) => names.indexOf(move)));
}
