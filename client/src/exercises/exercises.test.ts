import { expect, test } from 'vitest';
import { exercisesEn } from '../strings/exercises.en.js';
import { Attempt, beginningOf, exerciseNames, exercises } from './index.js';
import { comesTo, solutions } from './testing/tries.js';

test.each(exerciseNames)('%s is solved by its reference solution, and each of its moves has a label', async (name) => {
  const { is, because } = await comesTo(name, solutions[name]);
  expect(is).toBe('solved');
  const words = exercisesEn.all[name];
  expect(words?.because).toHaveProperty(because ?? '');
  const { moves } = exercises[name];
  expect(moves.length).toBeLessThanOrEqual(4);
  expect(Object.keys(words?.moves ?? {}).sort()).toEqual(moves.map((move) => move.name).sort());
});

test('the same moves produce the same trace regardless of the playback step size', async () => {
  const attempts = [0.7, 1_000].map(async (piece) => {
    const attempt = await Attempt.begin(beginningOf(exercises.lostWord, 'Minji'));
    for (const move of [0, 1, 3]) {
      const untilMs = await attempt.press(move);
      const { clock } = attempt.lesson;
      while (clock.now() < untilMs) clock.advanceTo(Math.min(clock.now() + piece, untilMs));
      await attempt.settle();
    }
    return attempt.lesson.host.quorate.trace().map(({ node, type, atMs }) => `${node} ${type} ${atMs}`);
  });
  const [pieces = [], whole] = await Promise.all(attempts);
  expect(pieces.length).toBeGreaterThan(100);
  expect(pieces).toEqual(whole);
});

test('the trace shows the cluster as paused when an attempt begins', async () => {
  const { lesson } = await Attempt.begin(beginningOf(exercises.oldNews, 'Minji'));
  expect(lesson.host.quorate.trace().findLast(({ type }) => type === 'pace')).toMatchObject({ paused: true });
});

test.each([
  ['lost', 'delivery', ['saysHello', 'crash']],
  ['open', 'delivery', ['saysHello']],
  ['lost', 'peer', ['crash']],
])('an unsolved attempt in state %s points to a %s event as the decisive one', async (state, type, moves) => {
  const { is, turn } = await comesTo('halfTheClass', moves);
  expect([is, turn?.event.type]).toEqual([state, type]);
});

test('gives each student name its own deterministic variant of a challenge', () => {
  const beginningFor = (name: string): string => {
    const { exercise, lesson } = beginningOf(exercises.lostWord, name);
    return [...lesson.tabs, ...exercise.moves].map((each) => each.name).join();
  };
  expect(beginningFor('Minji')).toBe(beginningFor('Minji'));
  expect(new Set(['Minji', 'Tom', 'Zoe', '하준'].map(beginningFor)).size).toBe(4);
});

test.each([
  ['savePizza', 'cutOne'],
  ['rescueRed', 'cutOff'],
  ['lostWord', 'cutOff'],
  ['oldNews', 'slowClock'],
  ['adaWins', 'slowRival'],
  ['nobodyWins', 'crossed'],
] as const)('in %s, repeating %s adds no further faults', async (name, move) => {
  const attempt = await Attempt.begin(beginningOf(exercises[name], 'S0'));
  const index = attempt.exercise.moves.findIndex((each) => each.name === move);
  await attempt.replay([index]);
  const faults = attempt.lesson.host.room.runInView?.faults;
  await attempt.replay([index]);
  expect(faults).not.toHaveLength(0);
  expect(attempt.lesson.host.room.runInView?.faults).toEqual(faults);
});
