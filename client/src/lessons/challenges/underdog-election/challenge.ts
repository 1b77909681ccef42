import type { Nodes } from '../../stage/nodes.js';
import type { Challenge, ChallengeVerdict } from '../challenge.js';
import { findElectionAfterLeaderCrash, setUpRaftWithCrashedLeader } from '../common/leaderless.js';
import { forceElectionTimeout } from '../common/set-up.js';
import { text } from './text.js';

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
export const underdogElectionChallenge: Challenge<Nodes<2>> = {
  text,
  nodeCount: 6,
  setUp: async (stage) => {
    const [rival, , , last] = await setUpRaftWithCrashedLeader(stage, remainingTimeoutMs);
    await stage.addFaults([{ kind: 'delay', from: last, to: '*', ms: extraDelayMs }]);
    return [last, rival];
  },
  moves: [
    { name: 'timeOut', durationMs: 0, play: (stage, [underdog]) => forceElectionTimeout(stage, underdog) },
    {
      name: 'slowRival',
      durationMs: 0,
      play: (stage, [, rival]) => stage.addFaults([{ kind: 'delay', from: rival, to: '*', ms: slowMs }]),
    },
    { name: 'resume', durationMs: 400 },
  ],
  evaluate: (stage, [underdog]): ChallengeVerdict => {
    const election = findElectionAfterLeaderCrash(stage);
    if (election === null) return { state: 'open', reason: null };
    const { winner, decisiveEvent } = election;
    return winner === underdog
      ? { state: 'solved', reason: 'requestArrivedFirst', decisiveEvent }
      : { state: 'lost', reason: 'tookVote', decisiveEvent };
  },
};
