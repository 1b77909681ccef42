import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';

/**
 * Returns the trace with a synthetic `crashed` event before each restart. Nodes cannot report their own
 * crashes, so a view built from the trace alone would otherwise show them as always running.
 */
export function insertCrashEvents(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const lastOf = new Map<NodeId, TraceEvent>();
  /**
   * Maps each node that appears to be down to the time when a peer first reported that. The entry is removed
   * when the node emits another event.
   */
  const missedMs = new Map<NodeId, number>();
  const crashes: TraceEvent[] = [];
  for (const event of events) {
    if (event.type === 'peer' && !event.up && !missedMs.has(event.peer))
      missedMs.set(event.peer, event.wallMs);
    const last = lastOf.get(event.node);
    if (last !== undefined && event.incarnation < last.incarnation) continue;
    if (
      last !== undefined &&
      event.incarnation > last.incarnation &&
      last.type !== 'stopped' &&
      last.type !== 'crashed'
    )
      crashes.push(crashAfter(last, missedMs.get(event.node) ?? 0));
    lastOf.set(event.node, event);
    if ((missedMs.get(event.node) ?? 0) < event.wallMs) missedMs.delete(event.node);
  }
  return [...events, ...crashes].sort((a, b) => a.wallMs - b.wallMs);
}

function crashAfter(
  { node, incarnation, seq, count, run, clock, atMs, wallMs }: TraceEvent,
  missedMs: number,
): TraceEvent {
  const place = { node, incarnation, seq: seq + 1, count: count + 1, run, instance: '', clock, atMs };
  return { ...place, type: 'crashed', why: '', wallMs: Math.max(wallMs, missedMs) };
}
