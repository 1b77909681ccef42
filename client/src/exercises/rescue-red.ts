import type { Exercise } from './exercise.js';
import { apart, begun, cutOff, lastTurn, start } from './in-class.js';

const pace = 1 / 20;
/** Extra latency of the acceptor that holds the value, so that its promises arrive after the others. */
const farMs = 100;
/** Time before a node that knows of an accepted value completes the proposal on its own. */
const askMs = 2_000;

/**
 * Paxos challenge: get a value chosen that only one crashed acceptor has accepted and that no proposer is
 * requesting any more.
 */
export const rescueRed: Exercise = {
  tabs: 6,
  begin: async (lesson) => {
    const { host } = lesson;
    const [first, holder, ...rest] = await start(lesson, 'paxos', { askMs });
    if (first === undefined || holder === undefined) throw new RangeError('expected five voters');
    await lesson.answer(host.quorate.pace.set(pace));
    await begun(first.quorate.propose('red'));
    lesson.until(() => first.quorate.status().role === 'proposing');
    await lesson.answer(host.quorate.faults.set(apart(lesson, [first, holder])));
    lesson.until(() => (holder.quorate.status().lastIndex ?? 0) > 0);
    for (const { id } of [first, holder]) await lesson.answer(host.quorate.crash(id));
    lesson.advance(1_000);
    return [holder, ...rest, first];
  },
  moves: [
    {
      name: 'asksBlue',
      passesMs: 500,
      play: (_lesson, [, one]) => begun(one?.quorate.propose('blue') ?? Promise.resolve()),
    },
    {
      name: 'openAgain',
      passesMs: 100,
      play: (lesson, [holder]) => lesson.answer(lesson.host.quorate.restart(holder?.id)),
    },
    { name: 'cutOff', passesMs: 0, play: (lesson, [, , other]) => cutOff(lesson, other) },
    {
      name: 'repair',
      passesMs: 100,
      play: (lesson, [holder]) =>
        lesson.answer(
          lesson.host.quorate.faults.set([{ kind: 'delay', from: holder?.id ?? '', to: '*', ms: farMs }]),
        ),
    },
  ],
  judge: (lesson, cast) => {
    const events = lesson.host.quorate.trace();
    const chosen = events.find((event) => event.type === 'note' && event.code === 'chosen');
    if (chosen?.type !== 'note') {
      const isAsking = cast.some(({ quorate }) => quorate.status().role === 'preparing');
      if (!isAsking) return { is: 'open', because: null };
      const turn = lastTurn(lesson, (event) => event.type === 'note' && event.code === 'promised');
      return { is: 'open', because: 'tooFew', turn };
    }
    const free = events.findLast(
      (event) =>
        event.type === 'note' &&
        (event.code === 'value-free' || event.code === 'value-bound') &&
        event.data['ballot'] === chosen.data['ballot'],
    );
    const turn = free === undefined ? undefined : { event: free, nodes: [free.node] };
    return chosen.data['value'] === 'red'
      ? { is: 'solved', because: 'bound', turn }
      : { is: 'lost', because: 'free', turn };
  },
};
