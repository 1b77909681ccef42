import { Throttle } from '@quorate/runtime/util';
import type { Room } from '../room.js';

/**
 * Calls `check` after each change of the room while `isRelevant` holds, at most once in `everyMs` real ms, until this tab
 * leaves the room. Returns a function that requests a call under the same conditions.
 */
export function checkOnChange(
  room: Room,
  isRelevant: () => boolean,
  check: () => void,
  everyMs = 250,
): () => void {
  let isStopped = false;
  const run = (): void => (isStopped ? undefined : check());
  const throttle = new Throttle(run, () => everyMs, room.page.scheduler);
  const request = (): void => (isRelevant() ? throttle.request() : undefined);
  room.onStop(() => {
    isStopped = true;
  });
  room.onChange(request);
  return request;
}
