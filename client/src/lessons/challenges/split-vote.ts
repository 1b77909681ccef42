import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { Challenge } from './challenge.js';
import { addFaults, fireAndForget, isNodeRunning } from './helpers.js';
import {
  findElectionAfterLeaderCrash,
  forceElectionTimeout,
  setUpRaftWithCrashedLeader,
} from './leaderless.js';

/**
 * Time left at the start of the challenge until an election timeout fires by itself. It lets the student
 * trigger two candidates first.
 */
const remainingTimeoutMs = 100;
/** Head start of the first candidate, so that its requests arrive first. */
const aheadMs = 5;
const slowMs = 120;
/** The majority of the five voters. */
const majority = 3;

/** Raft challenge: cause a split vote without dropping any message. */
export const splitVoteChallenge: Challenge = {
  tabs: 6,
  setUp: async (sim) => (await setUpRaftWithCrashedLeader(sim, remainingTimeoutMs)).toReversed(),
  moves: [
    { name: 'firstTimesOut', durationMs: aheadMs, play: (sim, [one]) => forceElectionTimeout(sim, one) },
    {
      name: 'otherTimesOut',
      durationMs: aheadMs,
      play: (sim, [, other]) => forceElectionTimeout(sim, other),
    },
    {
      name: 'delayCrosswise',
      durationMs: 0,
      play: (sim, [a, b, c, d]) =>
        addFaults(sim, [
          { kind: 'delay', from: a?.id ?? '', to: c?.id ?? '', ms: slowMs },
          { kind: 'delay', from: b?.id ?? '', to: d?.id ?? '', ms: slowMs },
        ]),
    },
    { name: 'resume', durationMs: 200, play: () => fireAndForget(Promise.resolve()) },
  ],
  evaluate: (sim, actors) => {
    const up = actors.filter((tab) => isNodeRunning(sim, tab)).length;
    if (hasSplit(sim, up)) return { state: 'solved', reason: 'votesSplit' };
    const election = findElectionAfterLeaderCrash(sim);
    if (election === null) return { state: 'open', reason: null };
    // The next election can still end in a split vote.
    return { state: 'open', reason: 'tookVote', decisiveEvent: election.decisiveEvent };
  },
};

/** Whether there is a term in which every running node has voted and no candidate has a majority. */
function hasSplit({ host }: SimulatedRoom, voters: number): boolean {
  /** The candidate that each node voted for, by term and then by voter. */
  const votes = new Map<number, Map<NodeId, NodeId>>();
  for (const event of host.quorate.trace()) {
    const vote = voteIn(event);
    if (vote !== null) votes.set(vote.term, (votes.get(vote.term) ?? new Map()).set(event.node, vote.to));
  }
  return [...votes.values()].some((given) => {
    const to = [...given.values()];
    return to.length === voters && to.every((one) => to.filter((each) => each === one).length < majority);
  });
}

/**
 * Returns the vote recorded in a trace event, or null if there is none. Becoming a candidate counts as a vote
 * for oneself.
 */
function voteIn(event: TraceEvent): { readonly term: number; readonly to: NodeId } | null {
  if (event.type === 'role' && event.role === 'candidate') return { term: event.epoch, to: event.node };
  if (event.type !== 'note' || event.code !== 'vote-granted') return null;
  return { term: Number(event.data['term']), to: String(event.data['to']) };
}
