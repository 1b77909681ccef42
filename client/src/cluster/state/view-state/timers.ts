import type { LeaseStatus } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { LeaseDeadlines, NodeView, ViewState } from './state.js';

/** A timer that is off by less than this many ms is not corrected, because the error is not visible. */
const toleranceMs = 1;

/**
 * Converts the timers in a node's report to the view's clock. `viewMs` is the report's time on that clock.
 */
export function convertTimers(
  { pausedAtMs }: NodeView,
  { timers, atMs }: Extract<TraceEvent, { type: 'state' | 'keyframe' }>,
  viewMs: number,
): Pick<NodeView, 'timers' | 'timerShiftMs' | 'pausedAtMs'> {
  const shiftMs = viewMs - atMs;
  const converted = Object.entries(timers).map(
    ([name, { setAtMs, dueAtMs }]) => [name, { setMs: setAtMs + shiftMs, dueMs: dueAtMs + shiftMs }] as const,
  );
  return {
    timers: Object.fromEntries(converted),
    timerShiftMs: shiftMs,
    // A single step advances a paused node's clock.
    pausedAtMs: pausedAtMs === undefined ? undefined : atMs,
  };
}

/**
 * Corrects the displayed timers of paused nodes, so that each shows its true remaining time. A page that
 * opens during a pause needs this, because it receives only old events and cannot estimate clock offsets from
 * them.
 */
export function alignPausedTimers(nodes: ViewState['nodes'], viewMs: number): ViewState['nodes'] {
  const aligned = [...nodes.values()].flatMap((node) => {
    if (node.pausedAtMs === undefined || node.timerShiftMs === undefined) return [];
    const timerShiftMs = viewMs - node.pausedAtMs;
    const errorMs = timerShiftMs - node.timerShiftMs;
    if (Math.abs(errorMs) < toleranceMs) return [];
    const timers = Object.entries(node.timers).map(
      ([name, { setMs, dueMs }]) => [name, { setMs: setMs + errorMs, dueMs: dueMs + errorMs }] as const,
    );
    return [[node.id, { ...node, timerShiftMs, timers: Object.fromEntries(timers) }] as const];
  });
  return aligned.length === 0 ? nodes : new Map([...nodes, ...aligned]);
}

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
