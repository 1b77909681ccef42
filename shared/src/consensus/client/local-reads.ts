import type { NodeId } from '../../core/index.js';
import { tryDecodeOperation } from '../../store/index.js';
import type { ClientState, PendingClientRequest } from './client-state.js';

/**
 * Returns whether a read goes to the leader or, as in ZooKeeper, to a nearby server. That server's answer may
 * be stale, but is never older than what this client has already seen. `sync` always goes to the leader. So
 * does the first read, because the client may have seen newer data before it restarted.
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
export function chooseLocalReadServer({
  self,
  seed,
  servers,
  connectedPeers,
  hasLocalServer,
}: ClientState): NodeId {
  if (hasLocalServer) return self;
  const reachable = servers.filter((server) => connectedPeers.includes(server));
  return reachable[seed % reachable.length] ?? self;
}

/**
 * Converts a local read into a read at the leader, after its server was too far behind or did not respond.
 */
export function convertToLeaderRead(request: PendingClientRequest): void {
  request.mode = 'read';
  request.batch = 0;
  request.attempts = 0;
}
