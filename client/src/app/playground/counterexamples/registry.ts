import { getOwn } from '@quorate/protocols/core';
import type { Counterexample, Counterexamples } from './counterexample.js';
import { multiPaxosCounterexamples, paxosCounterexamples } from './paxos.js';
import { pbftCounterexamples } from './pbft.js';
import { raftCounterexamples } from './raft.js';
import { zabCounterexamples } from './zab.js';

export const counterexamples = {
  raft: raftCounterexamples,
  paxos: paxosCounterexamples,
  'multi-paxos': multiPaxosCounterexamples,
  zab: zabCounterexamples,
  pbft: pbftCounterexamples,
} satisfies { readonly [protocol: string]: Counterexamples };

export function findCounterexample(protocol: string, topic: string): Counterexample | undefined {
  return getOwn<Counterexample>(getOwn<Counterexamples>(counterexamples, protocol) ?? {}, topic);
}

/** Returns the text of the situation from which a counterexample starts, with its change or with the standard rules. */
export function formatStart(
  protocol: string,
  topic: string,
  example: Counterexample,
  isChanged: boolean,
): string {
  const change = isChanged ? (example.change ?? `rules off: ${topic}`) : '';
  return `protocol: ${protocol}\n${change}\n${example.nodes}`;
}
