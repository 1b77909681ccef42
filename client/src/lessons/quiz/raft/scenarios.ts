import { assert, type NodeId } from '@quorate/shared/core';
import type { FaultInput } from '@quorate/shared/faults';
import { createLinkCutFaults } from '../../../model/faults/partition-faults.js';
import type { Stage } from '../../stage/stage.js';
import { type CapturedRequest, capture, hold, settle, student, submit } from '../set-up.js';

/**
 * A script that sets up one quiz question. It drives the cluster until the question's request reaches the
 * student's node, and returns that request. `values` are commands that the script may submit.
 */
type Scenario = (
  stage: Stage,
  peers: readonly [leader: NodeId, a: NodeId, b: NodeId, c: NodeId],
  values: readonly [string, string, string],
) => Promise<CapturedRequest>;

/** Returns the faults that cut the links from one node to others, in that direction only. */
function cut(from: NodeId, ...others: readonly NodeId[]): readonly FaultInput[] {
  return others.map((to) => ({ kind: 'cut', from, to }));
}

function startElection(stage: Stage, node: NodeId): Promise<void> {
  return stage.fireTimer(node, 'election');
}

/** Starts an election at a node and asserts that it wins. */
export async function elect(stage: Stage, node: NodeId): Promise<void> {
  await startElection(stage, node);
  await settle(stage);
  assert(stage.isLeader(node), 'the candidate must win the election');
}

/** Starts an election at a node, and captures its RequestVote. */
function captureVoteRequest(stage: Stage, candidate: NodeId): Promise<CapturedRequest> {
  return capture(stage, 'RequestVote', candidate, () => startElection(stage, candidate));
}

/** Starts an election that the node wins, and captures its first AppendEntries. */
function captureNewLeader(stage: Stage, candidate: NodeId): Promise<CapturedRequest> {
  return capture(stage, 'AppendEntries', candidate, () => startElection(stage, candidate));
}

/** Submits a command at a leader, and captures the AppendEntries that carries it. */
function captureEntry(stage: Stage, leader: NodeId, value: string): Promise<CapturedRequest> {
  return capture(stage, 'AppendEntries', leader, () => stage.beginSubmit(leader, value));
}

/**
 * Quiz scenarios in which the correct answer is to grant the vote or accept the entries. The UI looks up each
 * answer's explanation by the scenario's key.
 */
export const raftAcceptScenarios = {
  newTerm: (stage, [, a]) => captureVoteRequest(stage, a),

  duplicateRequest: async (stage, [leader, a, b, c]) => {
    await stage.setFaults([...cut(a, leader, b, c), { kind: 'duplicate', from: a, to: student }]);
    await startElection(stage, a);
    await stage.runTo({ event: 'receive', kind: 'RequestVote' }, [student]);
    return capture(stage, 'RequestVote', a);
  },

  longerLog: async (stage, [leader, a], [value]) => {
    await stage.setFaults(cut(leader, student));
    await submit(stage, leader, value);
    return captureVoteRequest(stage, a);
  },

  newerLog: async (stage, [leader, a, b, c], values) => {
    await stage.setFaults(cut(leader, a, b, c));
    await submit(stage, leader, ...values);
    await stage.setFaults([...stage.isolationFaults(leader), ...cut(a, student)]);
    await elect(stage, a);
    return captureVoteRequest(stage, b);
  },

  leaderStepsDown: async (stage, [, a]) => {
    await elect(stage, student);
    return captureVoteRequest(stage, a);
  },

  nextEntry: (stage, [leader], [value]) => captureEntry(stage, leader, value),

  otherValue: async (stage, [leader, a, b, c], [value]) => {
    await stage.setFaults(cut(leader, a, b, c));
    await submit(stage, leader, value);
    await stage.setFaults(stage.isolationFaults(leader));
    return captureNewLeader(stage, a);
  },

  otherWon: async (stage, [leader, a, b, c]) => {
    await stage.setFaults(createLinkCutFaults([student], [leader, b, c]));
    await startElection(stage, student);
    return captureNewLeader(stage, a);
  },
} as const satisfies { readonly [name: string]: Scenario };

/** Quiz scenarios in which the correct answer is to reject the request. */
export const raftRejectScenarios = {
  lateRequest: async (stage, [leader, a, b, c]) => {
    const held = await hold(stage, 'RequestVote', a, student);
    await stage.setFaults([...cut(a, leader, b, c), ...cut(b, leader, a, c)]);
    for (const candidate of [a, b, b]) await startElection(stage, candidate);
    await settle(stage);
    return capture(stage, 'RequestVote', a, held.release);
  },

  votedAlready: async (stage, [leader, a, b, c]) => {
    await stage.setFaults([...cut(a, leader, b, c), ...cut(b, leader, a, c)]);
    await startElection(stage, a);
    await settle(stage);
    return captureVoteRequest(stage, b);
  },

  shorterLog: async (stage, [leader, a], [value]) => {
    await stage.setFaults(cut(leader, a));
    await submit(stage, leader, value);
    return captureVoteRequest(stage, a);
  },

  olderLog: async (stage, [leader, a, b, c], values) => {
    await stage.setFaults(stage.isolationFaults(leader));
    await submit(stage, leader, ...values);
    await elect(stage, a);
    // The old leader learns the new term but does not receive the new leader's entries.
    await stage.setFaults(createLinkCutFaults([leader], [a, c, student]));
    await hold(stage, 'AppendEntries', b, leader);
    await elect(stage, b);
    await stage.setFaults([]);
    return captureVoteRequest(stage, leader);
  },

  oldLeader: async (stage, [leader, a], [value]) => {
    await stage.setFaults(stage.isolationFaults(leader));
    await elect(stage, a);
    await stage.setFaults([]);
    return captureEntry(stage, leader, value);
  },

  missingEntry: async (stage, [leader], [value, second]) => {
    await stage.setFaults(cut(leader, student));
    await submit(stage, leader, value);
    await stage.setFaults([]);
    return captureEntry(stage, leader, second);
  },

  previousEntryMismatch: async (stage, [leader, a, b, c], [value]) => {
    await stage.setFaults(cut(leader, a, b, c));
    await submit(stage, leader, value);
    await stage.setFaults([...stage.isolationFaults(leader), ...cut(a, student)]);
    await elect(stage, a);
    return captureNewLeader(stage, b);
  },
} as const satisfies { readonly [name: string]: Scenario };

export const raftScenarios = { ...raftAcceptScenarios, ...raftRejectScenarios };

/** The rule from the Raft paper that determines the answer in each scenario. */
export const raftRuleByScenario = {
  newTerm: 'one-vote',
  duplicateRequest: 'one-vote',
  votedAlready: 'one-vote',
  otherWon: 'one-vote',
  leaderStepsDown: 'terms',
  lateRequest: 'terms',
  oldLeader: 'terms',
  longerLog: 'election-restriction',
  newerLog: 'election-restriction',
  shorterLog: 'election-restriction',
  olderLog: 'election-restriction',
  nextEntry: 'log-matching',
  missingEntry: 'log-matching',
  previousEntryMismatch: 'log-matching',
  otherValue: 'log-matching',
} as const satisfies { readonly [scenario in keyof typeof raftScenarios]: string };
