import {
  type AnyProtocolManifest,
  isProtocolName,
  type ProtocolKind,
  type ProtocolName,
  protocolNames,
} from './core/index.js';
import { bestEffortManifest } from './protocols/best-effort/index.js';
import { gossipManifest } from './protocols/gossip/index.js';
import { multiPaxosManifest } from './protocols/multi-paxos/index.js';
import { paxosManifest } from './protocols/paxos/index.js';
import { pbftManifest } from './protocols/pbft/index.js';
import { raftManifest } from './protocols/raft/index.js';
import { reliableManifest } from './protocols/reliable/index.js';
import { zabManifest } from './protocols/zab/index.js';

/**
 * The manifest of every protocol. This table is separate from `registry.ts` so that a page can use it without
 * loading the implementations.
 */
export const manifests: Readonly<Record<ProtocolName, AnyProtocolManifest>> = {
  paxos: paxosManifest,
  'multi-paxos': multiPaxosManifest,
  raft: raftManifest,
  zab: zabManifest,
  pbft: pbftManifest,
  'best-effort': bestEffortManifest,
  reliable: reliableManifest,
  gossip: gossipManifest,
};

/** Returns the manifest of the named protocol, or null if there is none. */
export function findManifest(name: string): AnyProtocolManifest | null {
  return isProtocolName(name) ? manifests[name] : null;
}

/** Returns the names of all registered protocols, or only of those of the given kind. */
export function listProtocolNames(kind?: ProtocolKind): readonly ProtocolName[] {
  return protocolNames.filter((name) => kind === undefined || manifests[name].kind === kind);
}
