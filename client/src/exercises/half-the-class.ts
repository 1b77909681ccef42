import { cutsBetween } from '../story/index.js';
import type { Exercise } from './exercise.js';
import { begun, heardBy, isUp, lastCrash, lastDelivery } from './in-class.js';

/** Best-effort broadcast challenge: get a message delivered at some nodes but never at the others. */
export const halfTheClass: Exercise = {
  tabs: 6,
  begin: async (lesson) => {
    const { host, tabs } = lesson;
    await lesson.answer(host.quorate.start({ protocol: 'best-effort', voters: tabs.map(({ id }) => id) }));
    lesson.advance(1_000);
    return tabs.slice(1);
  },
  moves: [
    {
      name: 'cutHalf',
      passesMs: 0,
      play: (lesson, [speaker, , , ...rest]) =>
        lesson.answer(
          lesson.host.quorate.faults.set(
            cutsBetween(
              [speaker?.id ?? ''],
              [lesson.host, ...rest].map(({ id }) => id),
            ),
          ),
        ),
    },
    {
      name: 'saysHello',
      passesMs: 300,
      play: (lesson, [speaker]) =>
        speaker !== undefined && isUp(lesson, speaker)
          ? lesson.answer(begun(speaker.quorate.broadcast('hello')))
          : Promise.resolve(),
    },
    {
      name: 'crash',
      passesMs: 300,
      play: (lesson, [speaker]) => lesson.answer(lesson.host.quorate.crash(speaker?.id)),
    },
    { name: 'repair', passesMs: 600, play: (lesson) => lesson.answer(lesson.host.quorate.faults.clear()) },
  ],
  judge: (lesson, [speaker]) => {
    const all = lesson.tabs.filter((tab) => tab !== speaker);
    const have = [...heardBy(lesson).values()].map((ids) => all.filter(({ id }) => ids.has(id)).length);
    const isGone = speaker === undefined || !isUp(lesson, speaker);
    if (isGone && have.some((count) => count > 0 && count < all.length))
      return { is: 'solved', because: 'isGone' };
    const turn = lastDelivery(lesson);
    if (turn === undefined)
      return isGone
        ? { is: 'lost', because: 'nobodyHas', turn: lastCrash(lesson) }
        : { is: 'open', because: null };
    if (isGone) return { is: 'lost', because: 'allHave', turn };
    return { is: 'open', because: have.some((count) => count < all.length) ? 'repeats' : 'allHave', turn };
  },
};
