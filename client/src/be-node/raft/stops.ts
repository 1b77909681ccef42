import type { RaftMessage, RaftState } from '@quorate/shared/consensus/raft';
import { assert, type NodeId, seedRandom, shuffled } from '@quorate/shared/core';
import { wordsOf } from '@quorate/shared/store';
import type { Arrival } from '../cluster.js';
import { drawScenes, drawWords } from '../draw.js';
import { RaftCluster } from './raft-cluster.js';
import { accepted, refused, ruleOf, scenes } from './scenes.js';

/** A log entry as the quiz shows it. Its value is null for the no-op entry of a new leader. */
type Entry = { readonly index: number; readonly term: number; readonly word: string | null };

/** The state of the learner's node when the message arrives. */
type Known = {
  readonly term: number;
  /** The candidate that the node voted for in the current term. */
  readonly votedFor: NodeId | null;
  readonly leads: boolean;
  /** The most recent entries of the node's log. */
  readonly log: readonly Entry[];
};

/** A RequestVote or AppendEntries message as the quiz shows it. */
type Asked = {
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
export type RaftStop = {
  readonly protocol: 'raft';
  readonly scene: keyof typeof scenes;
  readonly rule: (typeof ruleOf)[RaftStop['scene']];
  readonly known: Known;
  readonly asked: Asked;
  readonly answer: 'yes' | 'no';
};

/** Maximum number of log entries included in a question. */
const entriesMax = 8;

/**
 * Generates a Raft quiz by running sampled scenarios in one cluster. The same seed gives the same questions.
 */
export async function playRaft(seed: number): Promise<readonly RaftStop[]> {
  const random = seedRandom(seed, 'be-node');
  const nextWord = drawWords(random);
  const cluster = new RaftCluster(knownTo);
  await cluster.begin(seed);
  await cluster.calm();
  // Open a session for every node, so that it can later append commands while partitioned.
  for (const node of [...cluster.others, ...cluster.others]) await cluster.say(node, nextWord());
  const stops: RaftStop[] = [];
  for (const scene of drawScenes<RaftStop['scene']>(random, accepted, refused)) {
    const leader = await cluster.calm();
    const [a, b, c] = shuffled(
      random,
      cluster.others.filter((node) => node !== leader),
    );
    assert(a !== undefined && b !== undefined && c !== undefined, 'expected five nodes');
    await cluster.say(leader, nextWord(), nextWord());
    const arrival = await scenes[scene](cluster, [leader, a, b, c], [nextWord(), nextWord(), nextWord()]);
    stops.push({
      protocol: 'raft',
      scene,
      rule: ruleOf[scene],
      known: arrival.seen,
      asked: askedBy(arrival),
      answer: arrival.answer,
    });
  }
  return stops;
}

function knownTo({ currentTerm, votedFor, role, log }: RaftState): Known {
  const from = Math.max(0, log.entries.length - entriesMax);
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
    word: entry.kind === 'command' ? wordsOf(entry.command) : null,
  }));
}

function askedBy({ from, message }: Arrival<RaftMessage, Known>): Asked {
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
