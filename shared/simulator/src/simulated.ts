import { BestEffortChecker } from '@quorate/checkers/best-effort/checker.js';
import { GossipChecker } from '@quorate/checkers/gossip/checker.js';
import { MultiPaxosInvariantChecker } from '@quorate/checkers/multi-paxos/checker.js';
import { PaxosInvariantChecker } from '@quorate/checkers/paxos/checker.js';
import { PbftInvariantChecker } from '@quorate/checkers/pbft/checker.js';
import { RaftInvariantChecker } from '@quorate/checkers/raft/checker.js';
import { ReliableChecker } from '@quorate/checkers/reliable/checker.js';
import { ZabChecker } from '@quorate/checkers/zab/checker.js';
import { bestEffortProtocol } from '@quorate/protocols/best-effort';
import type { Protocol } from '@quorate/protocols/core';
import { gossipProtocol } from '@quorate/protocols/gossip';
import { isProtocolName, listProtocolNames, type ProtocolName } from '@quorate/protocols/manifest';
import { multiPaxos } from '@quorate/protocols/multi-paxos';
import { paxos } from '@quorate/protocols/paxos';
import { pbft } from '@quorate/protocols/pbft';
import { raft } from '@quorate/protocols/raft';
import { reliableBroadcastProtocol } from '@quorate/protocols/reliable';
import { zab } from '@quorate/protocols/zab';
import { findProtocol } from '@quorate/runtime/registry';
import { standaloneDetector } from './detector/standalone.js';
import { sampleBestEffortOptions, sampleGossipOptions, sampleReliableOptions } from './samplers/broadcast.js';
import {
  sampleMultiPaxosOptions,
  samplePaxosOptions,
  samplePbftOptions,
  sampleRaftOptions,
  sampleZabOptions,
} from './samplers/consensus.js';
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
    createChecker: (voters, { quorumSize }) => new RaftInvariantChecker(voters, quorumSize),
    sampleOptions: sampleRaftOptions,
    // A leader knows which entries are committed only after it has committed one of its own term (section 8).
    needsRequestToConverge: ({ leaderNoOp }) => leaderNoOp === 'on-demand',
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
