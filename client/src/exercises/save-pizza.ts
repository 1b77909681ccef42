import type { VirtualTab } from '../solo/virtual-tab.js';
import type { Exercise } from './exercise.js';
import { apart, cutOff, decisionOf, leaderFirst, start, write } from './in-class.js';

/**
 * Cluster time that each cut move takes. The election continues meanwhile, and finishes after little more
 * than two such moves.
 */
const cutMs = 60;

/**
 * ZAB challenge: commit an entry that only the crashed leader has on disk, before the other nodes establish a
 * new epoch without it.
 */
export const savePizza: Exercise = {
  tabs: 6,
  begin: async (lesson) => {
    const { host } = lesson;
    const [leader, ...rest] = leaderFirst(lesson, await start(lesson, 'zab'));
    await write(lesson, leader, 'pizza');
    await lesson.answer(host.quorate.faults.set(apart(lesson, [leader])));
    await lesson.answer(host.quorate.crash(leader.id));
    const isElected = ({ quorate }: VirtualTab): boolean => quorate.status().role === 'prospective-leader';
    lesson.until(() => rest.some(isElected));
    return [leader, ...rest.filter((tab) => !isElected(tab))];
  },
  moves: [
    {
      name: 'openAgain',
      passesMs: 500,
      play: (lesson, [leader]) => lesson.answer(lesson.host.quorate.restart(leader?.id)),
    },
    { name: 'cutOne', passesMs: cutMs, play: (lesson, [, one]) => cutOff(lesson, one) },
    { name: 'cutOther', passesMs: cutMs, play: (lesson, [, , other]) => cutOff(lesson, other) },
    { name: 'repair', passesMs: 500, play: (lesson) => lesson.answer(lesson.host.quorate.faults.clear()) },
  ],
  judge: (lesson, [leader]) => {
    const decided = decisionOf(lesson, 'pizza');
    if (decided !== undefined)
      return { is: 'solved', because: 'knewMost', turn: { event: decided, nodes: [] } };
    const event = lesson.host.quorate
      .trace()
      .findLast((each) => each.type === 'note' && each.code === 'established');
    return event === undefined || event.node === leader?.id
      ? { is: 'open', because: null }
      : { is: 'lost', because: 'newEpoch', turn: { event, nodes: [event.node] } };
  },
};
