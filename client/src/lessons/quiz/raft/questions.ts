import {
  getEpochAtIndex,
  nextInt,
  type Observation,
  type RandomState,
  seedRandom,
} from '@quorate/shared/core';
import type { Stage } from '../../stage/stage.js';
import { createExampleValueGenerator, pickQuizScenarios } from '../sampling.js';
import { type CapturedRequest, nameOf, startQuizCluster, submit } from '../set-up.js';
import {
  elect,
  raftAcceptScenarios,
  raftRejectScenarios,
  raftRuleByScenario,
  raftScenarios,
} from './scenarios.js';

/** A log entry as the quiz shows it. Its value is null for the no-op entry of a new leader. */
type Entry = { readonly index: number; readonly term: number; readonly value: string | null };

/**
 * The Raft state that a quiz question shows: the state of the student's node just before the message arrives.
 */
type VisibleState = {
  readonly term: number;
  /** The name of the candidate that the node voted for in the current term. */
  readonly votedFor: string | null;
  readonly leads: boolean;
  /** The most recent entries of the node's log. */
  readonly log: readonly Entry[];
};

/** A RequestVote or AppendEntries message as the quiz shows it. */
type RaftRequest = {
  readonly wants: 'vote' | 'entries';
  /** The sender's name. */
  readonly from: string;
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

/** Raft as in the paper, with timeouts long enough that no timer fires during a scenario. */
const options = {
  preVote: false,
  checkQuorum: false,
  electionTimeoutMinMs: 30_000,
  electionTimeoutMaxMs: 60_000,
  heartbeatMs: 10_000,
};

/** Generates the questions of a Raft quiz. Each comes from running a randomly chosen scenario in a new cluster. */
export async function generateRaftQuiz(seed: number): Promise<readonly RaftQuestion[]> {
  const random = seedRandom(seed, 'be-node');
  const nextValue = createExampleValueGenerator(random);
  const scenarios = pickQuizScenarios<RaftQuestion['scenario']>(
    random,
    raftAcceptScenarios,
    raftRejectScenarios,
  );
  const questions: RaftQuestion[] = [];
  for (const scenario of scenarios) {
    const { stage, peers } = await startWithLog(random, nextValue);
    const captured = await raftScenarios[scenario](stage, peers, [nextValue(), nextValue(), nextValue()]);
    questions.push({
      protocol: 'raft',
      scenario,
      rule: raftRuleByScenario[scenario],
      known: toVisibleState(stage, captured.stateBefore),
      asked: toRequest(stage, captured),
      answer: captured.answer,
    });
  }
  return questions;
}

/**
 * Starts a cluster whose first peer is the leader, after a random number of terms. The log is long enough that
 * no question shows the entry that opened the client's session.
 */
async function startWithLog(
  random: RandomState,
  nextValue: () => string,
): ReturnType<typeof startQuizCluster> {
  const { stage, peers } = await startQuizCluster(random, 'raft', options);
  const [leader, ...followers] = peers;
  for (const node of [...followers.slice(0, nextInt(random, 1, followers.length)), leader]) {
    await elect(stage, node);
    await submit(stage, leader, nextValue(), nextValue());
  }
  return { stage, peers };
}

function toVisibleState(stage: Stage, state: Observation): VisibleState {
  const { epoch, role, lastIndex, detail } = state;
  const count = Math.min(maxShownEntries, lastIndex);
  return {
    term: epoch,
    votedFor: typeof detail['votedFor'] === 'string' ? nameOf(stage, detail['votedFor']) : null,
    leads: role === 'leader',
    log: readEntries(stage, state, lastIndex - count, count),
  };
}

function toRequest(stage: Stage, { from, request }: CapturedRequest): RaftRequest {
  const { kind, epoch: term, summary } = request;
  const sender = { from: nameOf(stage, from), term };
  if (kind === 'RequestVote') {
    const last = { index: Number(summary['lastLogIndex']), term: Number(summary['lastLogTerm']) };
    return { ...sender, wants: 'vote', last, entries: [] };
  }
  const last = { index: Number(summary['prevLogIndex']), term: Number(summary['prevLogTerm']) };
  // A leader creates entries only in its own term, and the scenarios capture only its newest ones.
  const entries = readEntries(stage, { logEpochs: [[last.index + 1, term]] }, last.index, request.entries);
  return { ...sender, wants: 'entries', last, entries };
}

/** Returns `count` entries of a log, starting after index `after`. Leaders report the values in the trace. */
function readEntries(
  stage: Stage,
  log: Pick<Observation, 'logEpochs'>,
  after: number,
  count: number,
): readonly Entry[] {
  const reported = stage.events().flatMap((event) => (event.type === 'entryText' ? event.entries : []));
  return Array.from({ length: count }, (_, i) => {
    const index = after + 1 + i;
    const term = getEpochAtIndex(log, index);
    const value = reported.find((entry) => entry[0] === index && entry[1] === term)?.[3] ?? null;
    return { index, term, value };
  });
}
