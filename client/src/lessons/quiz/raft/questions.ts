import { assert, type NodeId, seedRandom, shuffled } from '@quorate/shared/core';
import type { RaftMessage, RaftState } from '@quorate/shared/protocols/raft';
import { formatLogEntryText } from '@quorate/shared/store';
import type { CapturedMessage } from '../quiz-cluster.js';
import { createExampleValueGenerator, pickQuizScenarios } from '../sampling.js';
import { RaftQuizCluster } from './raft-cluster.js';
import { raftAcceptScenarios, raftRejectScenarios, raftRuleByScenario, raftScenarios } from './scenarios.js';

/** A log entry as the quiz shows it. Its value is null for the no-op entry of a new leader. */
type Entry = { readonly index: number; readonly term: number; readonly value: string | null };

/**
 * The Raft state that a quiz question shows: the state of the student's node just before the message arrives.
 */
type VisibleState = {
  readonly term: number;
  /** The candidate that the node voted for in the current term. */
  readonly votedFor: NodeId | null;
  readonly leads: boolean;
  /** The most recent entries of the node's log. */
  readonly log: readonly Entry[];
};

/** A RequestVote or AppendEntries message as the quiz shows it. */
type RaftRequest = {
  readonly wants: 'vote' | 'entries';
  readonly from: NodeId;
  readonly term: number;
  /**
   * The candidate's last log entry for RequestVote, or the entry that precedes the new ones for
   * AppendEntries.
   */
  readonly last: { readonly index: number; readonly term: number };
  readonly entries: readonly Entry[];
};

/** A Raft quiz question: the node's state, the request that it receives, and the protocol's real answer. */
export type RaftQuestion = {
  readonly protocol: 'raft';
  readonly scenario: keyof typeof raftScenarios;
  readonly rule: (typeof raftRuleByScenario)[RaftQuestion['scenario']];
  readonly known: VisibleState;
  readonly asked: RaftRequest;
  readonly answer: 'yes' | 'no';
};

/** Maximum number of log entries included in a question. */
const maxShownEntries = 8;

/**
 * Generates a Raft quiz by running sampled scenarios in one cluster. The same seed gives the same questions.
 */
export async function generateRaftQuiz(seed: number): Promise<readonly RaftQuestion[]> {
  const random = seedRandom(seed, 'be-node');
  const nextValue = createExampleValueGenerator(random);
  const cluster = new RaftQuizCluster(visibleState);
  await cluster.begin(seed);
  await cluster.stabilise();
  // Open a session for every node, so that it can later append commands while partitioned.
  for (const node of [...cluster.others, ...cluster.others]) await cluster.submit(node, nextValue());
  const questions: RaftQuestion[] = [];
  for (const scenario of pickQuizScenarios<RaftQuestion['scenario']>(
    random,
    raftAcceptScenarios,
    raftRejectScenarios,
  )) {
    const leader = await cluster.stabilise();
    const [a, b, c] = shuffled(
      random,
      cluster.others.filter((node) => node !== leader),
    );
    assert(a !== undefined && b !== undefined && c !== undefined, 'expected five nodes');
    await cluster.submit(leader, nextValue(), nextValue());
    const arrival = await raftScenarios[scenario](
      cluster,
      [leader, a, b, c],
      [nextValue(), nextValue(), nextValue()],
    );
    questions.push({
      protocol: 'raft',
      scenario,
      rule: raftRuleByScenario[scenario],
      known: arrival.stateBefore,
      asked: toRequest(arrival),
      answer: arrival.answer,
    });
  }
  return questions;
}

function visibleState({ currentTerm, votedFor, role, log }: RaftState): VisibleState {
  const from = Math.max(0, log.entries.length - maxShownEntries);
  return {
    term: currentTerm,
    votedFor,
    leads: role.name === 'leader',
    log: entriesFrom(log.offset + from + 1, log.entries.slice(from)),
  };
}

function entriesFrom(first: number, entries: RaftState['log']['entries']): readonly Entry[] {
  return entries.map((entry, i) => ({
    index: first + i,
    term: entry.term,
    value: entry.kind === 'command' ? formatLogEntryText(entry.command) : null,
  }));
}

function toRequest({ from, message }: CapturedMessage<RaftMessage, VisibleState>): RaftRequest {
  switch (message.type) {
    case 'requestVote': {
      const { term, lastLogIndex: index, lastLogTerm } = message;
      return { wants: 'vote', from, term, last: { index, term: lastLogTerm }, entries: [] };
    }
    case 'appendEntries': {
      const { term, prevLogIndex: index, prevLogTerm, entries } = message;
      const last = { index, term: prevLogTerm };
      return { wants: 'entries', from, term, last, entries: entriesFrom(index + 1, [...entries]) };
    }
    default:
      throw new RangeError(`a ${message.type} message cannot be used as a quiz question`);
  }
}
