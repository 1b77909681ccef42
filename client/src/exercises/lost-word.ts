import type { VirtualClass } from '../solo/virtual-class.js';
import type { Exercise } from './exercise.js';
import { cutOff, decisionOf, isUp, leaderFirst, start, write } from './in-class.js';

/**
 * Raft challenge: make an uncommitted entry on the leader's disk disappear from every log, without losing any
 * other entry.
 */
export const lostWord: Exercise = {
  tabs: 6,
  begin: async (lesson) => {
    const cast = leaderFirst(lesson, await start(lesson, 'raft'));
    await write(lesson, cast[0], 'pizza');
    return cast;
  },
  moves: [
    {
      name: 'cutOff',
      passesMs: 700,
      play: (lesson, [leader]) => cutOff(lesson, leader),
    },
    {
      name: 'crash',
      passesMs: 700,
      play: (lesson, [leader]) => lesson.answer(lesson.host.quorate.crash(leader?.id)),
    },
    { name: 'repair', passesMs: 700, play: (lesson) => lesson.answer(lesson.host.quorate.faults.clear()) },
    {
      name: 'openAgain',
      passesMs: 700,
      play: (lesson, [leader]) => lesson.answer(lesson.host.quorate.restart(leader?.id)),
    },
  ],
  judge: (lesson, cast) => {
    const decided = decisionOf(lesson, 'pizza');
    if (decided !== undefined) {
      const because = reignsOf(lesson, 'pizza').size > 1 ? 'askedAgain' : 'decided';
      return { is: 'lost', because, turn: { event: decided, nodes: [] } };
    }
    const ends = cast.map((tab) => {
      const { appliedIndex, lastIndex } = tab.quorate.status();
      return isUp(lesson, tab) ? `${appliedIndex} ${lastIndex}` : 'down';
    });
    const [end = 'down'] = ends;
    const isSame = end !== 'down' && ends.every((each) => each === end) && new Set(end.split(' ')).size === 1;
    return isSame ? { is: 'solved', because: 'struck' } : { is: 'open', because: null };
  },
};

/**
 * Returns the terms in which a message was appended. There is more than one if the client retried with a new
 * leader.
 */
function reignsOf({ host }: VirtualClass, word: string): ReadonlySet<number> {
  const written = host.quorate.trace().flatMap((event) => (event.type === 'written' ? event.entries : []));
  return new Set(written.filter(([, , , words]) => words === word).map(([, reign]) => reign));
}
