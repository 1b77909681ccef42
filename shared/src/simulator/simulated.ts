import type { Protocol } from '../core/index.js';
import { isProtocolName, listProtocolNames, type ProtocolName } from '../manifest.js';
import {
  BestEffortChecker,
  bestEffortProtocol,
  sampleBestEffortOptions,
} from '../protocols/best-effort/index.js';
import { GossipChecker, gossipProtocol, sampleGossipOptions } from '../protocols/gossip/index.js';
import {
  MultiPaxosInvariantChecker,
  multiPaxos,
  sampleMultiPaxosOptions,
} from '../protocols/multi-paxos/index.js';
import { PaxosInvariantChecker, paxos, samplePaxosOptions } from '../protocols/paxos/index.js';
import { PbftInvariantChecker, pbft, samplePbftOptions } from '../protocols/pbft/index.js';
import { RaftInvariantChecker, raft, sampleRaftOptions } from '../protocols/raft/index.js';
import {
  ReliableChecker,
  reliableBroadcastProtocol,
  sampleReliableOptions,
} from '../protocols/reliable/index.js';
import { sampleZabOptions, ZabChecker, zab } from '../protocols/zab/index.js';
import { findProtocol } from '../registry.js';
import { standaloneDetector } from './detector/standalone.js';
import type { SimulatedProtocol, Verification } from './verification.js';

/** All registered protocols, with their mutators, checkers and samplers. */
export const simulatedProtocols: Readonly<Record<ProtocolName, SimulatedProtocol>> = {
  paxos: withVerification(paxos, {
    createChecker: (voters, options) => new PaxosInvariantChecker(voters, options),
    sampleOptions: samplePaxosOptions,
  }),
  'multi-paxos': withVerification(multiPaxos, {
    createChecker: (voters, options) => new MultiPaxosInvariantChecker(voters, options),
    sampleOptions: sampleMultiPaxosOptions,
  }),
  raft: withVerification(raft, {
    createChecker: (voters) => new RaftInvariantChecker(voters),
    sampleOptions: sampleRaftOptions,
  }),
  zab: withVerification(zab, {
    createChecker: (voters) => new ZabChecker(voters),
    sampleOptions: sampleZabOptions,
  }),
  pbft: withVerification(pbft, {
    createChecker: (voters, options) => new PbftInvariantChecker(voters, options),
    sampleOptions: samplePbftOptions,
  }),
  'best-effort': withVerification(bestEffortProtocol, {
    createChecker: (nodes, options) => new BestEffortChecker(nodes, options),
    sampleOptions: sampleBestEffortOptions,
  }),
  reliable: withVerification(reliableBroadcastProtocol, {
    createChecker: (voters, options) => new ReliableChecker(voters, options),
    sampleOptions: sampleReliableOptions,
  }),
  gossip: withVerification(gossipProtocol, {
    createChecker: (nodes, options) => new GossipChecker(nodes, options),
    sampleOptions: sampleGossipOptions,
  }),
};

/**
 * Returns the named protocol, or null if there is none. The name `detector` selects the failure detector, which can be
 * simulated alone but not started in a room.
 */
export function findSimulatedProtocol(name: string): SimulatedProtocol | null {
  if (name === standaloneDetector.name) return standaloneDetector;
  return isProtocolName(name) ? simulatedProtocols[name] : null;
}

/** Returns the names that `findSimulatedProtocol` accepts. */
export function listSimulatedProtocolNames(): readonly string[] {
  return [...listProtocolNames(), standaloneDetector.name];
}

function withVerification<State, ClientState, Message, Options>(
  protocol: Protocol<State, ClientState, Message, Options>,
  verification: Verification<State, Message, Options>,
): SimulatedProtocol {
  // The runtime's registry adds the mutator.
  return { ...protocol, ...findProtocol(protocol.name), ...verification };
}
