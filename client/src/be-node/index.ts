import { type PaxosStop, playPaxos, type WordStop } from './paxos/stops.js';
import { playRaft, type RaftStop } from './raft/stops.js';

export type { PaxosStop, RaftStop, WordStop };

/** A message at your node whose answer is a decision, and what the protocol has answered. */
export type Stop = RaftStop | PaxosStop | WordStop;
export type NodeProtocol = Stop['protocol'];

const playedBy: { readonly [protocol in NodeProtocol]: (seed: number) => Promise<readonly Stop[]> } = {
  raft: playRaft,
  paxos: playPaxos,
};

/** Plays a run, the same for equal seeds, and answers with the moments at which it stops at your node: eight at most. */
export function playStops(protocol: NodeProtocol, seed: number): Promise<readonly Stop[]> {
  return playedBy[protocol](seed);
}
