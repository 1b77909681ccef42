import type { TraceEvent } from '@quorate/runtime/trace';
import type { NodeView, ViewState } from './state.js';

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
