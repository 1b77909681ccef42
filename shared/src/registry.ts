import type { AnyProtocol } from './core/index.js';
import { isProtocolName, type ProtocolName } from './manifest.js';
import { bestEffortProtocol } from './protocols/best-effort/index.js';
import { gossipProtocol } from './protocols/gossip/index.js';
import { multiPaxos } from './protocols/multi-paxos/index.js';
import { paxos } from './protocols/paxos/index.js';
import { pbft } from './protocols/pbft/index.js';
import { raft } from './protocols/raft/index.js';
import { reliableBroadcastProtocol } from './protocols/reliable/index.js';
import { zab } from './protocols/zab/index.js';

/** All registered protocols. CONTRIBUTING.md explains how to add one. */
export const protocols: Readonly<Record<ProtocolName, AnyProtocol>> = {
  paxos,
  'multi-paxos': multiPaxos,
  raft,
  zab,
  pbft,
  'best-effort': bestEffortProtocol,
  reliable: reliableBroadcastProtocol,
  gossip: gossipProtocol,
};

/** Returns the named protocol, or null if there is none. */
export function findProtocol(name: string): AnyProtocol | null {
  return isProtocolName(name) ? protocols[name] : null;
}
