import type { NodeId } from '@quorate/shared/core';
import type { Change } from '../document/changes.js';
import type { OrderAction } from '../news/order.js';
import type { Room } from '../room.js';
import type { Done } from '../tools/done.js';

/** Converts a callback-style call into a promise that rejects with the call's `QuorateError`. */
export function whenDone(ask: (done: Done) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    ask((error) => {
      if (error === null) resolve();
      else reject(error);
    });
  });
}

export function changeRoom(room: Room, change: Change): Promise<void> {
  return whenDone((done) => room.change(change, done));
}

export function orderNode(room: Room, node: NodeId, action: OrderAction): Promise<void> {
  return whenDone((done) => room.order(node, action, done));
}

/**
 * Restarts the selected nodes that have crashed while their tabs are still present. Rejects if one is
 * unreachable.
 */
export async function restartCrashed(room: Room, isMeant: (node: NodeId) => boolean): Promise<void> {
  const crashed = room
    .info()
    .tabs.filter(({ id, presence, lab }) => presence === 'here' && lab === 'crashed' && isMeant(id));
  const restarts = await Promise.allSettled(crashed.map(({ id }) => orderNode(room, id, 'restart')));
  for (const restart of restarts) if (restart.status === 'rejected') throw restart.reason;
}

/** Restarts every crashed node, so that a new run begins with all of them. Rejects only if a voter is unreachable. */
export async function restartForNewRun(room: Room, voters: readonly NodeId[]): Promise<void> {
  await Promise.all([
    restartCrashed(room, (node) => voters.includes(node)),
    restartCrashed(room, (node) => !voters.includes(node)).catch((error: unknown) =>
      console.warn('A crashed non-voting node could not be restarted:', error),
    ),
  ]);
}
