import { bestEffort, gossip, reliable } from './broadcast/index.js';
import { detector } from './detector.js';
import { multiPaxos } from './multi-paxos.js';
import type { MutantList } from './mutant.js';
import { paxos } from './paxos.js';
import { pbft } from './pbft/index.js';
import { raft } from './raft/index.js';
import { zab } from './zab.js';

/** The mutant lists of all protocols. Register a new protocol's mutants here. */
const lists: readonly MutantList[] = [
  raft,
  zab,
  pbft,
  paxos,
  multiPaxos,
  bestEffort,
  reliable,
  gossip,
  detector,
];

/** Returns the mutants of a protocol, or null if it has none. */
export function findMutants(protocol: string): MutantList | null {
  return lists.find((list) => list.protocol === protocol) ?? null;
}

export function protocolsWithMutants(): readonly string[] {
  return lists.map(({ protocol }) => protocol);
}
