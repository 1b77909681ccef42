import type { NodeId } from '../../core/index.js';
import { tryDecodeOperation } from '../../store/index.js';
import type { ClientState, PendingRequest } from './client-state.js';

/**
 * Chooses between a read at the leader and a ZooKeeper-style local read. A local read may be stale, but
 * reflects everything that this client has seen. The first read and `sync` go to the leader, which also
 * covers what earlier incarnations saw.
 */
export function chooseReadMode({ options, seen }: ClientState, operation: Uint8Array): 'read' | 'localRead' {
  return options.localReads === true && seen > 0 && tryDecodeOperation(operation)?.op !== 'sync'
    ? 'localRead'
    : 'read';
}

/**
 * Returns the server for local reads: the one on this node, or else a reachable one chosen by the client's
 * seed to spread the load.
 */
export function nearestServer({ self, seed, servers, connectedPeers, hasLocalServer }: ClientState): NodeId {
  if (hasLocalServer) return self;
  const reachable = servers.filter((server) => connectedPeers.includes(server));
  return reachable[seed % reachable.length] ?? self;
}

/**
 * Converts a local read into a read at the leader, after its server was too far behind or did not respond.
 */
export function fallBackToLeader(request: PendingRequest): void {
  request.mode = 'read';
  request.batch = 0;
  request.attempts = 0;
}
