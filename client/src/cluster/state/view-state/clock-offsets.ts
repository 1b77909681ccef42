import type { NodeId } from '@quorate/protocols/core';
import type { MessageId, TraceEvent } from '@quorate/runtime/trace';
import type { DisplayClock } from './clock.js';

/**
 * A machine's estimated clock offset is corrected only if message timings show that it is wrong by more than
 * this many ms.
 */
const offsetToleranceMs = 300;
/** If a machine's offset grows by more than this many ms, its clock is assumed to have been set back. */
const offsetResetMs = 5000;

/**
 * Updates each machine's clock offset from a batch of events, by assuming that the fastest event arrived with
 * no delay. That is wrong for the old events of a crashed or idle node, so `nodeClocks` gives the least time that
 * each node's clock shows at `nowMs`.
 */
export function estimateClockOffsets(
  clock: DisplayClock,
  events: readonly { readonly node: NodeId; readonly wallMs: number }[],
  nowMs: number,
  nodeClocks?: ReadonlyMap<NodeId, number>,
): DisplayClock {
  const best = new Map<NodeId, number>();
  for (const event of events) {
    const offset = nowMs - Math.max(event.wallMs, nodeClocks?.get(event.node) ?? event.wallMs);
    if (offset < (best.get(event.node) ?? Number.POSITIVE_INFINITY)) best.set(event.node, offset);
  }
  let offsets: Map<NodeId, number> | null = null;
  for (const [node, offset] of best) {
    const known = clock.offsets.get(node);
    if (known !== undefined && offset >= known && offset < known + offsetResetMs) continue;
    offsets ??= new Map(clock.offsets);
    offsets.set(node, offset);
  }
  return offsets === null ? clock : { ...clock, offsets };
}

/** Corrects the machines' estimated clock offsets so that no message appears to arrive before it was sent. */
export function refineOffsetsFromMessages(clock: DisplayClock, events: Iterable<TraceEvent>): DisplayClock {
  const sent = new Map<MessageId, TraceEvent>();
  const arrived: (readonly [MessageId, TraceEvent])[] = [];
  for (const event of events) {
    if (event.type === 'sent') sent.set(event.message, event);
    else if (event.type === 'arrived' || event.type === 'delivered') arrived.push([event.message, event]);
  }
  const least = new Map<string, { readonly from: NodeId; readonly to: NodeId; readonly ms: number }>();
  for (const [message, { node: to, wallMs }] of arrived) {
    const first = sent.get(message);
    if (first === undefined) continue;
    const from = first.node;
    const ms = wallMs - first.wallMs;
    const link = `${from} ${to}`;
    if (ms < (least.get(link)?.ms ?? Number.POSITIVE_INFINITY)) least.set(link, { from, to, ms });
  }
  const offsets = new Map(clock.offsets);
  // Repeat, because one machine's offset may depend on another's through a chain of links.
  for (let round = 0; round < offsets.size; round++)
    for (const { from, to, ms } of least.values()) {
      const latest = (offsets.get(to) ?? 0) + ms;
      // Skip a link with a negative round trip. It means that a clock was adjusted, and each pass would move
      // both offsets further back.
      const isSteady = ms + (least.get(`${to} ${from}`)?.ms ?? 0) >= 0;
      if (isSteady && (offsets.get(from) ?? 0) > latest + offsetToleranceMs) offsets.set(from, latest);
    }
  return { ...clock, offsets };
}
