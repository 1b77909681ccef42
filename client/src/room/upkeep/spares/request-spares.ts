import type { NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import type { Room } from '../../room.js';
import { type DoneCallback, listSpares, proposalTimeoutMs } from '../../state/index.js';

/** Real ms between two checks, between two requests, and until the spares must be registered and linked. */
const waitMs = { check: 20, repeat: 1_000, registered: 15_000, linked: 60_000 } as const;

/** Returns those of a holder's first `count` spares that respond. */
export function listLinkedSpares(room: Room, holder: NodeId, count: number): NodeId[] {
  return listSpares(room.document, [holder]).flatMap(({ node, slot }) =>
    slot < count && room.isResponding(node) && (node === room.self || room.reachability.reachable.has(node))
      ? node
      : [],
  );
}

/**
 * Asks a member to run `count` spare nodes, and calls `done` once all of them respond. Fails with `unreachable` if this page
 * is suspended or loses its network meanwhile, because its group continues without it.
 */
export function requestSpares(room: Room, holder: NodeId, count: number, done: DoneCallback): void {
  const { scheduler } = room.page;
  const startMs = scheduler.now();
  let repeatAtMs = 0;
  let reply: QuorateError | null | undefined;
  let connectedAtMs = startMs;
  const check = (): void => {
    const hasTablemates = (room.document?.group?.members.length ?? 0) > 1;
    if (hasTablemates && scheduler.now() - connectedAtMs > proposalTimeoutMs)
      return done(
        new QuorateError('unreachable', 'This tab was offline while the spare nodes started. Try again.'),
      );
    if (!room.groupSync.isCutOff) connectedAtMs = scheduler.now();
    if (!room.isResponding(holder))
      return done(new QuorateError('no-spares', 'The tab that holds the spare nodes does not respond.'));
    if (scheduler.now() >= repeatAtMs) {
      repeatAtMs = scheduler.now() + waitMs.repeat;
      room.commands.send(holder, { type: 'runSpares', lastSlot: count - 1 }, (error) => {
        reply = error;
      });
    }
    const canLink =
      room.reachability.server === 'online' && listSpares(room.document, [holder]).length >= count;
    const limitMs = waitMs[canLink ? 'linked' : 'registered'];
    if (reply === null && listLinkedSpares(room, holder, count).length === count) done(null);
    else if (reply && reply.code !== 'busy') done(reply);
    else if (scheduler.now() - startMs >= limitMs)
      done(new QuorateError('no-spares', 'The spare nodes did not start.'));
    else scheduler.after(waitMs.check, check);
  };
  check();
}
