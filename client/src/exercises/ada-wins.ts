import type { Exercise, Verdict } from './exercise.js';
import { addFaults, begun } from './in-class.js';
import { leaderless, losesPatience, nextElection } from './leaderless.js';

/** Time left until the rival's election timeout when the challenge begins. */
const leftMs = 10;
/** Extra latency of the underdog's messages. */
const farMs = 40;
const slowMs = 120;

/**
 * Raft challenge: make the node with the longest election timeout win against a rival that is about to time
 * out.
 */
export const adaWins: Exercise = {
  tabs: 6,
  begin: async (lesson) => {
    const waiting = await leaderless(lesson, leftMs);
    const [rival, ...rest] = waiting;
    const last = rest.at(-1);
    if (rival === undefined || last === undefined) throw new RangeError('expected four running nodes');
    await lesson.answer(lesson.host.quorate.faults.add({ kind: 'delay', from: last.id, to: '*', ms: farMs }));
    return [last, rival];
  },
  moves: [
    { name: 'stands', passesMs: 0, play: (lesson, [hers]) => losesPatience(lesson, hers) },
    {
      name: 'slowRival',
      passesMs: 0,
      play: (lesson, [, rival]) =>
        addFaults(lesson, [{ kind: 'delay', from: rival?.id ?? '', to: '*', ms: slowMs }]),
    },
    { name: 'goOn', passesMs: 400, play: () => begun(Promise.resolve()) },
  ],
  judge: (lesson, [hers]): Verdict => {
    const election = nextElection(lesson);
    if (election === null) return { is: 'open', because: null };
    const { winner, turn } = election;
    return winner === hers?.id
      ? { is: 'solved', because: 'heardFirst', turn }
      : { is: 'lost', because: 'tookVote', turn };
  },
};
