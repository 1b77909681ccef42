import type { RaftMessage, RaftState } from '@quorate/shared/consensus/raft';
import { assert, type NodeId, seedRandom, shuffled } from '@quorate/shared/core';
import { wordsOf } from '@quorate/shared/store';
import type { Arrival } from '../cluster.js';
import { drawScenes, drawWords } from '../draw.js';
import { RaftCluster } from './raft-cluster.js';
import { accepted, refused, ruleOf, scenes } from './scenes.js';

/** `word` null: a new leader's first entry, which says nothing. */
type Entry = { readonly index: number; readonly term: number; readonly word: string | null };

/** What your node knows as a message comes. */
type Known = {
  readonly term: number;
  /** In this term. */
  readonly votedFor: NodeId | null;
  readonly leads: boolean;
  /** The newest of its log. */
  readonly log: readonly Entry[];
};

/** A message that wants your vote, or that you write entries down. */
type Asked = {
  readonly wants: 'vote' | 'entries';
  readonly from: NodeId;
  readonly term: number;
  /** Where the sender's log ends, or the entry before those that it sends. */
  readonly last: { readonly index: number; readonly term: number };
  readonly entries: readonly Entry[];
};

/** A message at your node whose answer is a decision, and what the protocol has answered. */
export type RaftStop = {
  readonly protocol: 'raft';
  readonly scene: keyof typeof scenes;
  readonly rule: (typeof ruleOf)[RaftStop['scene']];
  readonly known: Known;
  readonly asked: Asked;
  readonly answer: 'yes' | 'no';
};

/** So much of the log is remembered. */
const entriesMax = 8;

/** Plays a run of Raft, the same for equal seeds, and answers with the moments at which it stops at your node. */
export async function playRaft(seed: number): Promise<readonly RaftStop[]> {
  const random = seedRandom(seed, 'be-node');
  const nextWord = drawWords(random);
  const cluster = new RaftCluster(knownTo);
  await cluster.begin(seed);
  await cluster.calm();
  // Who has said something once has a session, and can go on when it is alone.
  for (const node of [...cluster.others, ...cluster.others]) await cluster.say(node, nextWord());
  const stops: RaftStop[] = [];
  for (const scene of drawScenes<RaftStop['scene']>(random, accepted, refused)) {
    const leader = await cluster.calm();
    const [a, b, c] = shuffled(
      random,
      cluster.others.filter((node) => node !== leader),
    );
    assert(a !== undefined && b !== undefined && c !== undefined, 'there are five nodes');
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
      throw new RangeError(`a ${message.type} leaves nothing to decide`);
  }
}
