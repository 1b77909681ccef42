import type { TraceEvent } from '@quorate/shared/trace';
import type { NodeView, ViewState } from './state.js';

/** Differences of less than this many ms are not visible. */
const toleranceMs = 1;

/** Converts the timers in a node's report to the view's clock, on which the report has the time `viewMs`. */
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
 * Gives each paused node's timers exactly the time that they have left at that node. A page that opens during a
 * pause receives only old events, from which it cannot estimate the nodes' clock offsets.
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
