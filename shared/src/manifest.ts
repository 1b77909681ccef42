import { bestEffortManifest, gossipManifest, reliableManifest } from './broadcast/index.js';
import { multiPaxosManifest } from './consensus/multi-paxos/index.js';
import { paxosManifest } from './consensus/paxos/index.js';
import { pbftManifest } from './consensus/pbft/index.js';
import { raftManifest } from './consensus/raft/index.js';
import { zabManifest } from './consensus/zab/index.js';
import type { AnyProtocolManifest, ProtocolKind, ProtocolName } from './core/index.js';

/** The manifests of all registered protocols, in registry order. */
const manifests: readonly AnyProtocolManifest[] = [
  paxosManifest,
  multiPaxosManifest,
  raftManifest,
  zabManifest,
  pbftManifest,
  bestEffortManifest,
  reliableManifest,
  gossipManifest,
];

/** Returns the manifest of the named protocol, or null if there is none. */
export function findManifest(name: string): AnyProtocolManifest | null {
  return manifests.find((each) => each.name === name) ?? null;
}

/** Returns the names of all registered protocols, or only of those of the given kind. */
export function listProtocolNames(kind?: ProtocolKind): readonly ProtocolName[] {
  return manifests.filter((each) => kind === undefined || each.kind === kind).map(({ name }) => name);
}
