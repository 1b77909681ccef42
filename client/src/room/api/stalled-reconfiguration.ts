import { majority, type NodeId } from '@quorate/shared/core';
import type { Room } from '../room.js';

/** How long a reloading tab may take to come back, in real ms. */
const reloadGraceMs = 10_000;

/**
 * Calls `onStalled` when a change to these voters cannot complete, because a new voter or a majority has
 * gone. The protocol would also time out, but in cluster time, which takes too long in slow motion. Returns a
 * function that stops watching.
 */
export function onReconfigurationStalled(
  room: Room,
  voters: readonly NodeId[],
  newcomers: readonly NodeId[],
  onStalled: () => void,
): () => void {
  let cancel: (() => void) | null = null;
  const check = (): void => {
    const up = voters.filter((node) => room.isUp(node));
    const isStalled = up.length < majority(voters.length) || newcomers.some((node) => !up.includes(node));
    if (isStalled) cancel ??= room.page.scheduler.after(reloadGraceMs, onStalled);
    else {
      cancel?.();
      cancel = null;
    }
  };
  check();
  const stopListening = room.onChange(check);
  return () => {
    stopListening();
    cancel?.();
  };
}
