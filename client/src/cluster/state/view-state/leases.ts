import type { LeaseStatus } from '@quorate/protocols/core';

/** When the latest leases that a node has held and granted end, on the view's clock. 0 means that it had none. */
export type LeaseDeadlines = { readonly heldUntilMs: number; readonly grantedUntilMs: number };

export const noLeases: LeaseDeadlines = { heldUntilMs: 0, grantedUntilMs: 0 };

/**
 * Updates a node's lease deadlines from the state that it reported at `atMs`. `shiftMs` is the offset from
 * the node's clock to the view's clock.
 */
export function updateLeases(
  leases: LeaseDeadlines,
  atMs: number,
  reported: LeaseStatus | undefined,
  shiftMs: number,
): LeaseDeadlines {
  if (reported === undefined) return leases;
  const update = (knownMs: number, reportedMs: number | null): number =>
    reportedMs !== null && reportedMs + shiftMs > atMs ? reportedMs + shiftMs : Math.min(knownMs, atMs);
  return {
    heldUntilMs: update(leases.heldUntilMs, reported.heldUntilMs),
    grantedUntilMs: update(leases.grantedUntilMs, reported.grantedUntilMs),
  };
}

/** Ends all of a node's leases at `atMs`, when it goes down. */
export function endLeases(leases: LeaseDeadlines, atMs: number): LeaseDeadlines {
  return updateLeases(leases, atMs, { heldUntilMs: null, grantedUntilMs: null }, 0);
}
