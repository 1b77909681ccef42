import { bestEffortProtocol, gossipProtocol, reliableBroadcastProtocol } from './broadcast/index.js';
import { multiPaxos } from './consensus/multi-paxos/index.js';
import { paxos } from './consensus/paxos/index.js';
import { pbft } from './consensus/pbft/index.js';
import { raft } from './consensus/raft/index.js';
import { zab } from './consensus/zab/index.js';
import type { AnyProtocol } from './core/index.js';

/** All registered protocols. CONTRIBUTING.md explains how to add one. */
const protocols: readonly AnyProtocol[] = [
  paxos,
  multiPaxos,
  raft,
  zab,
  pbft,
  bestEffortProtocol,
  reliableBroadcastProtocol,
  gossipProtocol,
];

/** Returns the named protocol, or null if there is none. */
export function findProtocol(name: string): AnyProtocol | null {
  return protocols.find((protocol) => protocol.name === name) ?? null;
}
