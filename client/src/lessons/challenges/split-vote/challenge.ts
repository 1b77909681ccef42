import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { type Nodes, takeNodes } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import type { Challenge } from '../challenge.js';
import { findElectionAfterLeaderCrash, setUpRaftWithCrashedLeader } from '../common/leaderless.js';
import { forceElectionTimeout } from '../common/set-up.js';
import { text } from './text.js';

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
export const splitVoteChallenge: Challenge<Nodes<4>> = {
  text,
  nodeCount: 6,
  setUp: async (stage) =>
    takeNodes(4, (await setUpRaftWithCrashedLeader(stage, remainingTimeoutMs)).toReversed()),
  moves: [
    { name: 'firstTimesOut', durationMs: aheadMs, play: (stage, [one]) => forceElectionTimeout(stage, one) },
    {
      name: 'otherTimesOut',
      durationMs: aheadMs,
      play: (stage, [, other]) => forceElectionTimeout(stage, other),
    },
    {
      name: 'delayCrosswise',
      durationMs: 0,
      play: (stage, [a, b, c, d]) =>
        stage.addFaults([
          { kind: 'delay', from: a, to: c, ms: slowMs },
          { kind: 'delay', from: b, to: d, ms: slowMs },
        ]),
    },
    { name: 'resume', durationMs: 200 },
  ],
  evaluate: (stage, actors) => {
    const up = actors.filter((node) => stage.isUp(node)).length;
    if (hasSplit(stage, up)) return { state: 'solved', reason: 'votesSplit' };
    const election = findElectionAfterLeaderCrash(stage);
    if (election === null) return { state: 'open', reason: null };
    // The next election can still end in a split vote.
    return { state: 'open', reason: 'tookVote', decisiveEvent: election.decisiveEvent };
  },
};

/** Whether there is a term in which every running node has voted and no candidate has a majority. */
function hasSplit(stage: Stage, voters: number): boolean {
  /** The candidate that each node voted for, by term and then by voter. */
  const votes = new Map<number, Map<NodeId, NodeId>>();
  for (const event of stage.events()) {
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
