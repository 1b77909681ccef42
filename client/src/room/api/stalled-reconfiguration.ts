import { majority, type NodeId } from '@quorate/shared/core';
import type { Room } from '../room.js';

/** How long a reloading tab may take to come back, in real ms. */
const reloadGraceMs = 10_000;

/**
 * Calls `onStalled` if a membership change cannot complete, because a new voter or a majority of voters has
 * left. The protocol's own timeout would take too long when the cluster runs in slow motion. Returns a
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
