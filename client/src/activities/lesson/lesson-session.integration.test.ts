import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { yieldToEventLoop } from '../../browser/event-loop.js';
import { findLesson } from '../../course/curriculum.js';
import { createLessonActions } from './actions.js';
import { LessonSession } from './lesson-session.js';

const entry = findLesson('election-restriction') ?? expect.fail('the lesson is missing');

it('follows a teacher to their latest step, with the same trace as a replay', async () => {
  const [following, replayed] = [new LessonSession(entry), new LessonSession(entry)];
  await Promise.all([following.follow(1, false), following.follow(3, true), following.follow(4, false)]);
  await replayed.replayTo({ step: 4, choices: {} });
  expect(following.scenes.value).toEqual(replayed.scenes.value);
  expect(following.cluster.trace()).toEqual(replayed.cluster.trace());
});

it('does not run extra steps if a render calls follow() again between two steps', async () => {
  const session = new LessonSession(entry);
  const calls = [session.follow(3, false)];
  // Preact renders in a microtask, and runs the pending effects first.
  session.scenes.subscribe(() => queueMicrotask(() => void calls.push(session.follow(3, false))));
  for (const call of calls) await call;
  expect(session.scenes.value.map(({ step }) => step)).toEqual(['missing', 'predict', 'refused']);
});

describe('a paused step', () => {
  /** Advances the fake timers until the step has ended, or for much longer than it takes. */
  async function play(session: LessonSession): Promise<void> {
    for (let seconds = 0; seconds < 120 && session.isRunning.value; seconds++) {
      await yieldToEventLoop();
      await vi.advanceTimersByTimeAsync(1_000);
    }
  }

  it.each<[string, (session: LessonSession) => unknown, number]>([
    ['plays to its end once it is resumed', (session) => session.setPaused(false), 3],
    ['can be skipped', (session) => session.follow(3, false), 3],
    ['can be cancelled', (session) => session.cancel(), 2],
  ])('%s', async (_, act, step) => {
    const session = new LessonSession(entry);
    await session.follow(2, false);
    vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const following = session.follow(2, true);
    session.setPaused(true);
    await play(session);
    expect(session.position.step).toBe(2);
    await Promise.all([act(session), play(session), following]);
    expect(session.position.step).toBe(step);
  });
});

it('binds the arrow keys and the keys of a presentation remote', () => {
  const { back, next } = createLessonActions(new LessonSession(entry), async () => undefined);
  expect(back.shortcut?.keys).toEqual(['ArrowLeft', 'PageUp']);
  expect(next.shortcut?.keys).toEqual(['ArrowRight', 'PageDown']);
});

it('provides a step’s facts while it plays, except for the answer to a prediction', async () => {
  const session = new LessonSession(entry);
  await session.replayTo({ step: 1, choices: {} });
  const announced: unknown[] = [];
  session.upcoming.subscribe((scene) => void (scene && announced.push(scene)));
  // The second call skips the animation.
  for (let step = 2; step <= 5; step++) await Promise.all([session.next(), session.next()]);
  expect(announced).toEqual(session.scenes.value.slice(1).filter(({ step }) => step !== 'refused'));
});

it('scrubs a step in both directions, and reaches it only at its last frame', async () => {
  const session = new LessonSession(entry);
  await session.replayTo({ step: 2, choices: {} });
  const played = session.next();
  while (session.recordings.value.length < 3) await yieldToEventLoop();
  const player = session.player ?? expect.fail('no recording');
  const countRefusals = (index: number) => {
    player.pause(index);
    const responses = session.getFigure()?.run.messages('RequestVoteResponse');
    return responses?.filter(({ answer }) => answer === 'no').length;
  };
  expect([player.frames.length - 2, 0].map(countRefusals)).toEqual([1, 0]);
  expect(session.position.step).toBe(2);
  player.skip();
  await played;
  expect([countRefusals(0), session.position.step]).toEqual([0, 3]);
});
