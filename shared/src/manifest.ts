import { bestEffortFacts, gossipFacts, reliableFacts } from './broadcast/index.js';
import { multiPaxosFacts } from './consensus/multi-paxos/index.js';
import { paxosFacts } from './consensus/paxos/index.js';
import { pbftFacts } from './consensus/pbft/index.js';
import { raftFacts } from './consensus/raft/index.js';
import { zabFacts } from './consensus/zab/index.js';
import type { AnyManifest, ProtocolKind, ProtocolName } from './core/index.js';

/** The manifests of all registered protocols, in registry order. */
const manifests: readonly AnyManifest[] = [
  paxosFacts,
  multiPaxosFacts,
  raftFacts,
  zabFacts,
  pbftFacts,
  bestEffortFacts,
  reliableFacts,
  gossipFacts,
];

/** Returns the manifest of the named protocol, or null if there is none. */
export function findManifest(name: string): AnyManifest | null {
  return manifests.find((each) => each.name === name) ?? null;
}

/** Returns the names of all registered protocols, or only of those of the given kind. */
export function runnableProtocols(kind?: ProtocolKind): readonly ProtocolName[] {
  return manifests.filter((each) => kind === undefined || each.kind === kind).map(({ name }) => name);
}
