import {
  ChallengeAttempt,
  type ChallengeName,
  type ChallengeVerdict,
  challenges,
  createChallengeSetup,
} from '../../src/lessons/challenges/index.js';

/**
 * One solution for each challenge, as a list of move names. It works however the challenge is randomised for
 * a student.
 */
export const referenceSolutions: { readonly [Name in ChallengeName]: readonly string[] } = {
  partialBroadcast: ['cutHalf', 'broadcast', 'crash'],
  underdogElection: ['timeOut', 'slowRival', 'resume'],
  causalOrder: ['cut', 'ask', 'answer', 'heal'],
  splitVote: ['delayCrosswise', 'firstTimesOut', 'otherTimesOut', 'resume'],
  lostEntry: ['isolate', 'crash', 'restart', 'heal'],
  rescuedEntry: ['isolateOne', 'isolateOther', 'restart', 'heal'],
  adoptedValue: ['restart', 'heal', 'isolate', 'proposeBlue'],
  primaryRotation: [
    'crashLeader',
    'submit',
    'restart',
    'crashLeader',
    'submit',
    'restart',
    'crashLeader',
    'submit',
  ],
  staleRead: ['slowClock', 'isolate', 'write', 'read'],
  figureEight: ['crash', 'restart', 'lastTimesOut', 'lastTimesOut'],
  pbftDivergence: ['restart', 'leaderEquivocates', 'otherEquivocates', 'submitTwo'],
};

/**
 * For each challenge, attempts that do not solve it. Each lists the expected result, the key of the expected
 * explanation, and then the names of the moves.
 */
export const failingAttempts: {
  readonly [Name in ChallengeName]: readonly (readonly [string, string, ...string[]])[];
} = {
  partialBroadcast: [
    ['open', 'allDelivered', 'broadcast'],
    ['lost', 'noneDelivered', 'crash'],
    ['open', 'willRetransmit', 'cutHalf', 'broadcast'],
    ['open', 'allDelivered', 'cutHalf', 'broadcast', 'heal'],
  ],
  underdogElection: [
    ['lost', 'tookVote', 'resume'],
    ['lost', 'tookVote', 'timeOut', 'resume'],
    ['lost', 'tookVote', 'slowRival', 'resume'],
  ],
  causalOrder: [
    ['lost', 'answeredTooEarly', 'answer'],
    ['lost', 'questionFirst', 'ask'],
    ['lost', 'questionFirst', 'cut', 'ask', 'heal'],
    ['open', 'questionMissing', 'cut', 'ask', 'answer'],
  ],
  splitVote: [
    ['open', 'tookVote', 'resume'],
    ['open', 'tookVote', 'firstTimesOut', 'otherTimesOut', 'resume'],
    ['open', 'tookVote', 'delayCrosswise', 'firstTimesOut', 'resume'],
  ],
  lostEntry: [
    ['lost', 'committed', 'crash'],
    ['lost', 'retried', 'isolate', 'heal'],
  ],
  rescuedEntry: [
    ['lost', 'newEpoch', 'restart'],
    ['lost', 'newEpoch', 'heal'],
    ['lost', 'newEpoch', 'isolateOne', 'restart'],
    ['lost', 'newEpoch', 'isolateOne', 'isolateOther', 'heal'],
  ],
  adoptedValue: [
    ['lost', 'free', 'proposeBlue'],
    ['lost', 'free', 'restart', 'heal', 'proposeBlue'],
    ['open', 'noQuorum', 'isolate', 'proposeBlue'],
    ['open', 'noQuorum', 'restart', 'isolate', 'proposeBlue'],
    ['lost', 'free', 'restart', 'isolate', 'proposeBlue', 'heal'],
  ],
  primaryRotation: [
    ['open', 'noTimeoutYet', 'crashLeader'],
    ['open', 'toleratesOne', 'crashLeader', 'submit'],
    ['open', 'otherPrimary', 'submit'],
    ['open', 'twoAreDown', 'crashLeader', 'submit', 'crashLeader', 'submit'],
  ],
  staleRead: [
    ['open', 'readBeforeWrite', 'read'],
    ['open', 'freshRead', 'write', 'read'],
    ['open', 'noReply', 'isolate', 'write', 'read'],
  ],
  figureEight: [
    ['lost', 'committed', 'restart'],
    ['lost', 'committed', 'crash', 'otherTimesOut'],
    ['open', 'hasVoted', 'crash', 'restart', 'lastTimesOut'],
  ],
  pbftDivergence: [
    ['open', 'isDown', 'otherEquivocates'],
    ['open', 'twoByzantine', 'restart', 'leaderEquivocates', 'otherEquivocates'],
    ['open', 'noByzantine', 'restart', 'submitTwo'],
    ['open', 'oneByzantine', 'restart', 'leaderEquivocates', 'submitTwo', 'submitTwo'],
    ['open', 'oneByzantine', 'restart', 'otherEquivocates', 'submitTwo', 'submitTwo'],
  ],
};

/**
 * Reasons for a failed attempt that describe a lasting state, such as a node being down. No single trace
 * event can be shown as their cause.
 */
export const failureReasonsWithoutTraceEvent: ReadonlySet<string> = new Set(['isDown', 'twoByzantine']);

/** Plays the named moves in a challenge, as randomised for one student, and returns the verdict. */
export async function playChallenge(
  name: ChallengeName,
  moves: readonly string[],
  student = 'Minji',
): Promise<ChallengeVerdict> {
  const attempt = await ChallengeAttempt.begin(createChallengeSetup(challenges[name], student));
  const names: readonly string[] = attempt.challenge.moves.map((move) => move.name);
  return attempt.replay(moves.map((move) => names.indexOf(move)));
}
