import { type PaxosStop, playPaxos, type WordStop } from './paxos/stops.js';
import { playRaft, type RaftStop } from './raft/stops.js';

export type { PaxosStop, RaftStop, WordStop };

/** One quiz question: a message that the learner's node must respond to, and the protocol's real response. */
export type Stop = RaftStop | PaxosStop | WordStop;
export type NodeProtocol = Stop['protocol'];

const playedBy: { readonly [protocol in NodeProtocol]: (seed: number) => Promise<readonly Stop[]> } = {
  raft: playRaft,
  paxos: playPaxos,
};

/**
 * Runs the protocol in a simulation and returns up to eight quiz questions from it. The same seed gives the
 * same questions.
 */
export function playStops(protocol: NodeProtocol, seed: number): Promise<readonly Stop[]> {
  return playedBy[protocol](seed);
}
