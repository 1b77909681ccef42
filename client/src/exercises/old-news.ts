import type { TraceEvent } from '@quorate/shared/trace';
import type { Exercise, Verdict } from './exercise.js';
import { addFaults, begun, cutOff, lastTurn, leaderFirst, start } from './in-class.js';

const path = '/lunch';
const [before, after] = ['pizza', 'bulgogi'];
/**
 * A clock rate so slow that the leader still considers its lease valid after it has expired for all other
 * nodes.
 */
const slowRate = 0.01;

/** Multi-Paxos challenge: make the lease holder serve a stale read. */
export const oldNews: Exercise = {
  tabs: 6,
  shows: 'leases',
  begin: async (lesson) => {
    const cast = leaderFirst(lesson, await start(lesson, 'multi-paxos'));
    const [leader, writer] = cast;
    // Open the leader's session now, because it could not be committed during a partition.
    await lesson.answer(leader.quorate.openSession());
    if (writer !== undefined) await lesson.answer(writer.quorate.submit({ op: 'put', path, value: before }));
    lesson.advance(1_000);
    return cast;
  },
  moves: [
    {
      name: 'slowClock',
      passesMs: 0,
      play: (lesson, [leader]) =>
        addFaults(lesson, [{ kind: 'clock', node: leader?.id ?? '', rate: slowRate }]),
    },
    {
      name: 'cutOff',
      passesMs: 1_500,
      play: (lesson, [leader]) => cutOff(lesson, leader),
    },
    {
      name: 'changes',
      passesMs: 500,
      play: (_lesson, [, writer]) =>
        begun(writer?.quorate.submit({ op: 'put', path, value: after }) ?? Promise.resolve()),
    },
    {
      name: 'reads',
      passesMs: 500,
      play: (_lesson, [leader]) => begun(leader?.quorate.submit({ op: 'get', path }) ?? Promise.resolve()),
    },
  ],
  judge: (lesson, [leader, writer]) => {
    const changed = writer?.quorate.history().find(({ type, value }) => type === 'ok' && value === after);
    const reads = leader?.quorate.history().filter(({ f }) => f === 'get') ?? [];
    const asked = reads.findLast(({ type }) => type === 'invoke');
    const told = reads.findLast(({ type }) => type !== 'invoke');
    if (asked === undefined) return { is: 'open', because: null };
    // A lease read produces no trace event, so point to the leader's last relevant event instead.
    const open = (because: string, type: TraceEvent['type']): Verdict => ({
      is: 'open',
      because,
      turn: lastTurn(
        lesson,
        (event) => event.node === leader?.id && event.instance === 'server' && event.type === type,
      ),
    });
    if (told?.op !== asked.op || told.type !== 'ok') return open('noAnswer', 'role');
    if (told.value !== before) return open('isTrue', 'applied');
    const wasChanged = changed !== undefined && changed.timeMs <= asked.timeMs;
    return wasChanged ? { is: 'solved', because: 'believed' } : open('stillTrue', 'delivered');
  },
};
