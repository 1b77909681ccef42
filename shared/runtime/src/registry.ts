import { bestEffortProtocol } from '@quorate/protocols/best-effort';
import type { Protocol } from '@quorate/protocols/core';
import { gossipProtocol } from '@quorate/protocols/gossip';
import { isProtocolName, type ProtocolName } from '@quorate/protocols/manifest';
import { multiPaxos } from '@quorate/protocols/multi-paxos';
import { paxos } from '@quorate/protocols/paxos';
import { pbft } from '@quorate/protocols/pbft';
import { raft } from '@quorate/protocols/raft';
import { reliableBroadcastProtocol } from '@quorate/protocols/reliable';
import { zab } from '@quorate/protocols/zab';
import type { MessageMutator, RunnableProtocol } from './faults/index.js';
import { bestEffortMutator, gossipMutator, reliableMutator } from './mutators/broadcast.js';
import { multiPaxosMutator, paxosMutator, raftMutator, zabMutator } from './mutators/consensus.js';
import { pbftMutator } from './mutators/pbft/mutator.js';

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
