import { bestEffortManifest } from './best-effort/index.js';
import type { AnyProtocolManifest, OptionOverrides, ProtocolKind } from './core/index.js';
import { customManifest } from './custom/index.js';
import { gossipManifest } from './gossip/index.js';
import { multiPaxosManifest } from './multi-paxos/index.js';
import { paxosManifest } from './paxos/index.js';
import { pbftManifest } from './pbft/index.js';
import { raftManifest } from './raft/index.js';
import { reliableManifest } from './reliable/index.js';
import { zabManifest } from './zab/index.js';

/**
 * The manifest of every protocol, in the order in which the lobby offers them. This table is separate from
 * `registry.ts` so that a page can use it without loading the implementations.
 */
const manifests = {
  paxos: paxosManifest,
  'multi-paxos': multiPaxosManifest,
  raft: raftManifest,
  zab: zabManifest,
  pbft: pbftManifest,
  'best-effort': bestEffortManifest,
  reliable: reliableManifest,
  gossip: gossipManifest,
} satisfies { readonly [name: string]: AnyProtocolManifest };

/** The name of a protocol. The other registries do not compile until they have an entry for each name. */
export type ProtocolName = keyof typeof manifests;

/** The protocol that a room runs unless the host chooses another. */
export const defaultProtocolName: ProtocolName = 'raft';

export function isProtocolName(name: string): name is ProtocolName {
  return Object.hasOwn(manifests, name);
}

/** Returns the manifest of the named protocol, or null if there is none. */
export function findManifest(name: string): AnyProtocolManifest | null {
  // It is in no registry, because it has no implementation until a user's program has been loaded.
  if (name === customManifest.name) return customManifest;
  return isProtocolName(name) ? manifests[name] : null;
}

const usualGroupSize = 4;

/** Returns the options with which a free cluster and the playground start the named protocol on this many nodes. */
export function getFreeClusterOptions(name: string, nodes = usualGroupSize): OptionOverrides {
  return findManifest(name)?.freeClusterOptions(nodes) ?? {};
}

/** Returns the names of all registered protocols, or only of those of the given kind. */
export function listProtocolNames(kind?: ProtocolKind): readonly ProtocolName[] {
  return Object.keys(manifests)
    .filter(isProtocolName)
    .filter((name) => kind === undefined || manifests[name].kind === kind);
}
