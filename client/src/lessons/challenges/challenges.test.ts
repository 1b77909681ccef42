import { expect, onTestFinished, test } from 'vitest';
import { playChallenge, referenceSolutions } from '../../../testing/challenges/solutions.js';
import { yieldToEventLoop } from '../../browser/event-loop.js';
import { setLanguage } from '../../ui/text/language.js';
import { ChallengeAttempt, challengeNames, challenges, createChallengeSetup } from './index.js';

test.each(challengeNames)('the challenge %s is solved by its reference solution', async (name) => {
  const { state, reason } = await playChallenge(name, referenceSolutions[name]);
  expect(state).toBe('solved');
  const strings = challenges[name].text.value;
  expect(strings.reasons).toHaveProperty(reason ?? '');
  const { moves } = challenges[name];
  expect(moves.length).toBeLessThanOrEqual(4);
  expect(Object.keys(strings.moves).sort()).toEqual(moves.map((move) => move.name).sort());
});

test('the same moves in a challenge produce the same trace, whether or not they are animated', async () => {
  const attempts = [yieldToEventLoop, undefined].map(async (waitForFrame) => {
    const attempt = await ChallengeAttempt.begin(createChallengeSetup(challenges.lostEntry, 'Minji'));
    for (const move of [0, 1, 3]) await attempt.makeMove(move, waitForFrame);
    return attempt.cluster.trace().map(({ node, type, atMs }) => `${node} ${type} ${atMs}`);
  });
  const [animated = [], replayed] = await Promise.all(attempts);
  expect(animated.length).toBeGreaterThan(100);
  expect(animated).toEqual(replayed);
});

test('a challenge that began in Korean keeps its Korean commands after a switch to English', async () => {
  onTestFinished(() => setLanguage('en'));
  await setLanguage('ko');
  const attempt = await ChallengeAttempt.begin(createChallengeSetup(challenges.causalOrder, 'Minji'));
  await setLanguage('en');
  const moves = attempt.challenge.moves.map(({ name }) => name);
  const { state } = await attempt.replay(referenceSolutions.causalOrder.map((move) => moves.indexOf(move)));
  const delivered = attempt.cluster
    .trace()
    .flatMap((event) => (event.type === 'delivery' ? event.preview : []));
  expect([state, new Set(delivered)]).toEqual(['solved', new Set(['점심은?', '피자'])]);
});

test('the trace shows the cluster as paused when an attempt begins', async () => {
  const { cluster } = await ChallengeAttempt.begin(createChallengeSetup(challenges.staleRead, 'Minji'));
  expect(cluster.trace().findLast(({ type }) => type === 'speed')).toMatchObject({ paused: true });
});

test.each([
  ['lost', 'delivery', ['broadcast', 'crash']],
  ['open', 'delivery', ['broadcast']],
  ['lost', 'peer', ['crash']],
])(
  'when an attempt fails for the reason `%s`, a `%s` trace event is given as the cause',
  async (state, type, moves) => {
    const verdict = await playChallenge('partialBroadcast', moves);
    expect([verdict.state, verdict.decisiveEvent?.event.type]).toEqual([state, type]);
  },
);

test('randomises a challenge differently for each student name, and identically for the same name', () => {
  const setupFor = (name: string): string => {
    const { challenge, cluster } = createChallengeSetup(challenges.lostEntry, name);
    return [...cluster.nodes.value, ...challenge.moves].map((each) => each.name).join();
  };
  expect(setupFor('Minji')).toBe(setupFor('Minji'));
  expect(new Set(['Minji', 'Tom', 'Zoe', '하준'].map(setupFor)).size).toBe(4);
});

test.each([
  ['rescuedEntry', 'isolateOne'],
  ['adoptedValue', 'isolate'],
  ['lostEntry', 'isolate'],
  ['staleRead', 'slowClock'],
  ['underdogElection', 'slowRival'],
  ['splitVote', 'delayCrosswise'],
] as const)('in the challenge %s, repeating the move %s injects no additional faults', async (name, move) => {
  const attempt = await ChallengeAttempt.begin(createChallengeSetup(challenges[name], 'S0'));
  const index = attempt.challenge.moves.findIndex((each) => each.name === move);
  const listFaults = () => attempt.cluster.faults.value.map(({ id, fault }) => ({ id, fault }));
  await attempt.replay([index]);
  const faults = listFaults();
  await attempt.replay([index]);
  expect(faults).not.toHaveLength(0);
  expect(listFaults()).toEqual(faults);
});
