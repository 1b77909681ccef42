import type { Room } from '../room.js';
import type { DocumentChange, DoneCallback } from '../state/index.js';

/**
 * Makes a change that follows from a member's goodbye, unless they have come back. A phone that was locked or offline
 * may have missed their return, so it first hears from another person's tab, whose greeting has the newer record.
 */
export function recordDeparture(
  room: Room,
  change: Extract<DocumentChange, { kind: 'exclude' | 'vacateSeat' }>,
  done: DoneCallback,
): void {
  room.catchUp(change.kind === 'exclude' ? 'group' : 'room', (error) => {
    if (error !== null || !room.reachability.hasLeft(change.node)) done(error);
    else room.change(change, done, { isAutomatic: true });
  });
}
