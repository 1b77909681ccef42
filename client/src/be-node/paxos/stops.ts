import type { PaxosState, Value } from '@quorate/shared/consensus/paxos';
import { assert, seedRandom, shuffled } from '@quorate/shared/core';
import { readPayload } from '@quorate/shared/wire';
import { drawScenes, drawWords } from '../draw.js';
import { PaxosCluster, type Proposed } from './paxos-cluster.js';
import { accepted, highestWord, refused, ruleOf, scenes } from './scenes.js';

const wordLengthMax = 40;

/** A quiz question in which the learner's node, as an acceptor, receives a Prepare or Accept message. */
export type PaxosStop = {
  readonly protocol: 'paxos';
  readonly scene: keyof typeof scenes;
  readonly rule: (typeof ruleOf)[PaxosStop['scene']];
  /** The acceptor's state. `promised` is the highest ballot that it has promised, or 0 if none. */
  readonly known: {
    readonly promised: number;
    readonly accepted: { readonly number: number; readonly word: string } | null;
  };
  /** The request. Its value is null for a Prepare message. */
  readonly asked: { readonly from: string; readonly number: number; readonly word: string | null };
  readonly answer: 'yes' | 'no';
};

/**
 * A quiz question in which the learner's node, as a proposer with a quorum of promises, must pick the value
 * to propose.
 */
export type WordStop = {
  readonly protocol: 'paxos';
  readonly scene: 'highestWord';
  readonly rule: 'propose';
  /** The value that the proposer originally wanted. */
  readonly wanted: string;
  readonly number: number;
  /** The previously accepted proposals reported in the other nodes' promises. */
  readonly told: readonly { readonly from: string; readonly number: number; readonly word: string }[];
  readonly answer: string;
};

/** Generates a Paxos quiz by running each sampled scenario in a fresh cluster. */
export async function playPaxos(seed: number): Promise<readonly (PaxosStop | WordStop)[]> {
  const random = seedRandom(seed, 'be-node');
  const nextWord = drawWords(random);
  const stops: (PaxosStop | WordStop)[] = [];
  const drawn = drawScenes<(PaxosStop | WordStop)['scene']>(random, accepted, refused, ['highestWord']);
  for (const scene of drawn) {
    const cluster = new PaxosCluster(knownTo);
    await cluster.begin(seed);
    const [a, b, c, d] = shuffled(random, cluster.others);
    assert(a !== undefined && b !== undefined && c !== undefined && d !== undefined, 'expected five nodes');
    const words = [nextWord(), nextWord(), nextWord()] as const;
    if (scene === 'highestWord') {
      stops.push(wordStop(words[2], await highestWord(cluster, [a, b, c, d], words)));
      continue;
    }
    const arrival = await scenes[scene](cluster, [a, b, c, d], words);
    const { from, message, seen: known, answer } = arrival;
    assert(message.type === 'prepare' || message.type === 'accept', 'a scenario must deliver a Prepare or Accept message');
    const word = message.type === 'accept' ? wordOf(message.value) : null;
    const asked = { from, number: message.ballot, word };
    stops.push({ protocol: 'paxos', scene, rule: ruleOf[scene], known, asked, answer });
  }
  return stops;
}

function wordStop(wanted: string, { promises, accept }: Proposed): WordStop {
  const told = promises
    .flatMap(({ from, accepted }) =>
      accepted === null ? [] : [{ from, number: accepted.ballot, word: wordOf(accepted.value) }],
    )
    // Sort by node, so that the order does not reveal the answer.
    .sort((one, other) => one.from.localeCompare(other.from));
  const answer = wordOf(accept.value);
  return {
    protocol: 'paxos',
    scene: 'highestWord',
    rule: 'propose',
    wanted,
    number: accept.ballot,
    told,
    answer,
  };
}

function knownTo({ acceptor: { promised, accepted } }: PaxosState): PaxosStop['known'] {
  if (accepted === null) return { promised, accepted };
  return { promised, accepted: { number: accepted.ballot, word: wordOf(accepted.value) } };
}

function wordOf({ payload }: Value): string {
  return String(readPayload(payload, wordLengthMax));
}
