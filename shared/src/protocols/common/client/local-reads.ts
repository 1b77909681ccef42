import type { NodeId } from '../../../core/index.js';
import { tryDecodeOperation } from '../../../store/index.js';
import type { ClientState, PendingClientRequest } from './client-state.js';

/**
 * Decides whether a read goes to the leader or, as in ZooKeeper, to a nearby server whose data may be stale.
 * A `sync` operation always goes to the leader. So does the first read after a restart, because the client
 * has forgotten how recent its earlier results were.
 */
export function chooseReadMode({ options, seen }: ClientState, operation: Uint8Array): 'read' | 'localRead' {
  return options.localReads === true && seen > 0 && tryDecodeOperation(operation)?.op !== 'sync'
    ? 'localRead'
    : 'read';
}

/**
 * Returns the server that should answer this client's reads without the leader. It is the server on this node
 * if there is one. Otherwise each client picks a reachable server pseudo-randomly, which spreads the load.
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
 * Redirects a read to the leader, after the nearby server that was asked first was too far behind or did not
 * respond.
 */
export function convertToLeaderRead(request: PendingClientRequest): void {
  request.mode = 'read';
  request.messageId = 0;
  request.attempts = 0;
}
