import type { Exercise } from './exercise.js';
import { begun, decisionOf, isUp, lastCrash, lastDelivery, leads, start } from './in-class.js';

const faulty = 1;

/**
 * PBFT challenge: force view changes until the last replica in the rotation is the primary, and then commit a
 * request.
 */
export const lastInTurn: Exercise = {
  tabs: 5,
  begin: async (lesson) => {
    const { host } = lesson;
    const voters = await start(lesson, 'pbft');
    await lesson.answer(host.quorate.broadcast('hello'));
    lesson.advance(1_000);
    const first = voters.findIndex(leads);
    return [...voters.slice(first), ...voters.slice(0, first)];
  },
  moves: [
    {
      name: 'crashLeader',
      passesMs: 300,
      play: (lesson, cast) => {
        const leading = cast.find((tab) => isUp(lesson, tab) && leads(tab));
        return leading === undefined
          ? Promise.resolve()
          : lesson.answer(lesson.host.quorate.crash(leading.id));
      },
    },
    {
      name: 'bringBack',
      passesMs: 500,
      play: async (lesson, cast) => {
        for (const tab of cast)
          if (!isUp(lesson, tab)) await lesson.answer(lesson.host.quorate.restart(tab.id));
      },
    },
    { name: 'sayTea', passesMs: 2_000, play: ({ host }) => begun(host.quorate.broadcast('tea')) },
  ],
  judge: (lesson, cast) => {
    const last = cast.at(-1);
    const down = cast.filter((tab) => !isUp(lesson, tab)).length;
    let isLeading = false;
    let heard = 0;
    for (const event of lesson.host.quorate.trace()) {
      if (event.node !== last?.id || event.instance !== 'server') continue;
      if (event.type === 'role') isLeading = event.role === 'primary';
      if (event.type !== 'delivery') continue;
      // A restarted replica delivers earlier requests again, and those do not count.
      if (isLeading && event.sequence > heard) return { is: 'solved', because: 'byTurns' };
      heard = Math.max(heard, event.sequence);
    }
    if (down === 0)
      return decisionOf(lesson, 'tea') === undefined
        ? { is: 'open', because: null }
        : { is: 'open', because: 'otherLed', turn: lastDelivery(lesson) };
    const isLed = cast.some((tab) => isUp(lesson, tab) && leads(tab));
    const because = down > faulty ? 'twoAreDown' : isLed ? 'bearsOne' : 'nobodyMisses';
    return { is: 'open', because, turn: lastCrash(lesson) };
  },
};
