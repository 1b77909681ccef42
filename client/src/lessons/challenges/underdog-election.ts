import type { Challenge, ChallengeVerdict } from './challenge.js';
import { addFaults, fireAndForget } from './helpers.js';
import {
  findElectionAfterLeaderCrash,
  forceElectionTimeout,
  setUpRaftWithCrashedLeader,
} from './leaderless.js';

/**
 * Time left at the start of the challenge until the rival node's election timeout. The student must get
 * another node elected instead.
 */
const remainingTimeoutMs = 10;
/** Extra latency of messages from the node that the student must get elected. */
const extraDelayMs = 40;
const slowMs = 120;

/**
 * Raft challenge: make the node with the longest election timeout win against a rival that is about to time
 * out.
 */
export const underdogElectionChallenge: Challenge = {
  tabs: 6,
  setUp: async (sim) => {
    const waiting = await setUpRaftWithCrashedLeader(sim, remainingTimeoutMs);
    const [rival, ...rest] = waiting;
    const last = rest.at(-1);
    if (rival === undefined || last === undefined) throw new RangeError('expected four running nodes');
    await sim.waitFor(
      sim.host.quorate.faults.add({ kind: 'delay', from: last.id, to: '*', ms: extraDelayMs }),
    );
    return [last, rival];
  },
  moves: [
    { name: 'timeOut', durationMs: 0, play: (sim, [underdog]) => forceElectionTimeout(sim, underdog) },
    {
      name: 'slowRival',
      durationMs: 0,
      play: (sim, [, rival]) =>
        addFaults(sim, [{ kind: 'delay', from: rival?.id ?? '', to: '*', ms: slowMs }]),
    },
    { name: 'resume', durationMs: 400, play: () => fireAndForget(Promise.resolve()) },
  ],
  evaluate: (sim, [underdog]): ChallengeVerdict => {
    const election = findElectionAfterLeaderCrash(sim);
    if (election === null) return { state: 'open', reason: null };
    const { winner, decisiveEvent } = election;
    return winner === underdog?.id
      ? { state: 'solved', reason: 'requestArrivedFirst', decisiveEvent }
      : { state: 'lost', reason: 'tookVote', decisiveEvent };
  },
};
