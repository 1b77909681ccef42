import type { LeaseStatus } from '@quorate/shared/core';

/** An interval on the view's clock during which a node considers a lease valid. */
export type TimeSpan = { readonly fromMs: number; readonly untilMs: number };
/** A lease, with the times of its most recent renewals. */
export type LeaseSpan = TimeSpan & { readonly renewalsMs: readonly number[] };
/** The leases that one node has held and granted, as the node itself sees them, oldest first. */
export type LeaseSpans = { readonly held: readonly LeaseSpan[]; readonly granted: readonly LeaseSpan[] };

export const noLeases: LeaseSpans = { held: [], granted: [] };

/** Maximum number of lease intervals to keep, a few more than a screen shows at once. */
const maxSpans = 40;
const maxRenewalsPerSpan = 40;

/**
 * Updates a node's lease intervals from the state that it reported at `atMs`. `shiftMs` is the offset from
 * the node's clock to the display's clock.
 */
export function updateLeaseSpans(
  spans: LeaseSpans,
  atMs: number,
  lease: LeaseStatus | undefined,
  shiftMs: number,
): LeaseSpans {
  if (lease === undefined) return spans;
  const until = (ms: number | null): number => (ms === null ? atMs : Math.max(atMs, ms + shiftMs));
  return {
    held: renewed(spans.held, atMs, until(lease.heldUntilMs)),
    granted: renewed(spans.granted, atMs, until(lease.grantedUntilMs)),
  };
}

/** Ends all of a node's leases at `atMs`, when it goes down. */
export function endLeases(spans: LeaseSpans, atMs: number): LeaseSpans {
  return updateLeaseSpans(spans, atMs, { heldUntilMs: null, grantedUntilMs: null }, 0);
}

/**
 * Returns the lease intervals after a renewal at `atMs`: the last one now ends at `untilMs` or, if it had
 * expired, a new one is added.
 */
function renewed(spans: readonly LeaseSpan[], atMs: number, untilMs: number): readonly LeaseSpan[] {
  const last = spans.at(-1);
  if (last !== undefined && last.untilMs >= atMs)
    return untilMs === last.untilMs ? spans : [...spans.slice(0, -1), withDeadline(last, atMs, untilMs)];
  return untilMs <= atMs ? spans : [...spans, { fromMs: atMs, untilMs, renewalsMs: [] }].slice(-maxSpans);
}

/** Changes a lease's deadline at `atMs`, and records a renewal if it is one. */
function withDeadline(span: LeaseSpan, atMs: number, untilMs: number): LeaseSpan {
  const { fromMs, renewalsMs } = span;
  const durationMs = span.untilMs - (renewalsMs.at(-1) ?? fromMs);
  // Slowing a node's clock also moves the deadline, but a renewal restores only about the same duration.
  const isRenewal = untilMs - span.untilMs >= 1 && untilMs - atMs < 2 * durationMs;
  return {
    fromMs,
    untilMs,
    renewalsMs: isRenewal ? [...renewalsMs, atMs].slice(-maxRenewalsPerSpan) : renewalsMs,
  };
}

/**
 * Returns, for each node, the intervals in which another node also held a lease. Stale reads are possible
 * during these intervals.
 */
export function findLeaseOverlaps(held: readonly (readonly TimeSpan[])[]): readonly (readonly TimeSpan[])[] {
  return held.map((spans, i) =>
    held.flatMap((others, j) => (i === j ? [] : spans.flatMap((span) => within(span, others)))),
  );
}

/** Returns the intersections of `others` with a span. */
function within(span: TimeSpan, others: readonly TimeSpan[]): readonly TimeSpan[] {
  return others
    .map(({ fromMs, untilMs }) => ({
      fromMs: Math.max(span.fromMs, fromMs),
      untilMs: Math.min(span.untilMs, untilMs),
    }))
    .filter(({ fromMs, untilMs }) => fromMs < untilMs);
}
