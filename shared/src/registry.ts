import type { MessageMutator, Protocol, RunnableProtocol } from './core/index.js';
import { isProtocolName, type ProtocolName } from './manifest.js';
import { bestEffortMutator, bestEffortProtocol } from './protocols/best-effort/index.js';
import { gossipMutator, gossipProtocol } from './protocols/gossip/index.js';
import { multiPaxos, multiPaxosMutator } from './protocols/multi-paxos/index.js';
import { paxos, paxosMutator } from './protocols/paxos/index.js';
import { pbft, pbftMutator } from './protocols/pbft/index.js';
import { raft, raftMutator } from './protocols/raft/index.js';
import { reliableBroadcastProtocol, reliableMutator } from './protocols/reliable/index.js';
import { zab, zabMutator } from './protocols/zab/index.js';

/** All registered protocols, with their mutators. CONTRIBUTING.md explains how to add one. */
export const protocols: Readonly<Record<ProtocolName, RunnableProtocol>> = {
  paxos: withMutator(paxos, paxosMutator),
  'multi-paxos': withMutator(multiPaxos, multiPaxosMutator),
  raft: withMutator(raft, raftMutator),
  zab: withMutator(zab, zabMutator),
  pbft: withMutator(pbft, pbftMutator),
  'best-effort': withMutator(bestEffortProtocol, bestEffortMutator),
  reliable: withMutator(reliableBroadcastProtocol, reliableMutator),
  gossip: withMutator(gossipProtocol, gossipMutator),
};

/** Returns the named protocol, or null if there is none. */
export function findProtocol(name: string): RunnableProtocol | null {
  return isProtocolName(name) ? protocols[name] : null;
}

function withMutator<State, ClientState, Message, Options>(
  protocol: Protocol<State, ClientState, Message, Options>,
  mutator: MessageMutator<Message>,
): RunnableProtocol {
  return { ...protocol, mutator };
}
