import type { AnyProtocolManifest, ProtocolKind, ProtocolName } from './core/index.js';
import { bestEffortManifest } from './protocols/best-effort/index.js';
import { gossipManifest } from './protocols/gossip/index.js';
import { multiPaxosManifest } from './protocols/multi-paxos/index.js';
import { paxosManifest } from './protocols/paxos/index.js';
import { pbftManifest } from './protocols/pbft/index.js';
import { raftManifest } from './protocols/raft/index.js';
import { reliableManifest } from './protocols/reliable/index.js';
import { zabManifest } from './protocols/zab/index.js';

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
