import type { NodeId } from '@quorate/shared/core';
import { describeTraceEventBody } from '@quorate/shared/simulator';
import type { MessageId } from '@quorate/shared/trace';
import { isTraceEvent, type RecordedRun } from './recorded-run.js';

/**
 * A vector clock: for each node, the number of its events that happened before this event, including the
 * event itself.
 */
export type VectorClock = ReadonlyMap<NodeId, number>;

/** An event with its description and vector clock. */
export type ClockedEvent = DescribedEvent & { readonly clock: VectorClock };

type DescribedEvent = { readonly event: RecordedRun['events'][number]; readonly text: string };

/** One node's events in order, with its current vector clock and the index of the next event to process. */
type NodeTimeline = {
  readonly node: NodeId;
  readonly described: DescribedEvent[];
  readonly clock: Map<NodeId, number>;
  next: number;
};

/**
 * Assigns vector clocks that capture the happened-before relation, and returns the events in causal order. A
 * delivery merges the sender's clock, unless the matching send is missing from the trace.
 */
export function assignVectorClocks(events: RecordedRun['events']): readonly ClockedEvent[] {
  const timelines = groupByNode(events);
  const sent = new Map<MessageId, VectorClock>();
  /**
   * Messages whose send event has not been processed yet. With clock skew, a delivery can have an earlier
   * timestamp than its send.
   */
  const unsent = new Set(events.flatMap((each) => (each.type === 'sent' ? [each.message] : [])));
  const clocked: ClockedEvent[] = [];
  for (
    let timeline = nextTimeline(timelines, unsent);
    timeline !== null;
    timeline = nextTimeline(timelines, unsent)
  ) {
    const described = timeline.described[timeline.next];
    if (described === undefined) break;
    const { node, clock } = timeline;
    const { event } = described;
    timeline.next += 1;
    if (event.type === 'delivered')
      for (const [other, count] of sent.get(event.message) ?? [])
        clock.set(other, Math.max(count, clock.get(other) ?? 0));
    clock.set(node, timeline.next);
    const now = new Map(clock);
    clocked.push({ ...described, clock: now });
    if (event.type !== 'sent') continue;
    sent.set(event.message, now);
    unsent.delete(event.message);
  }
  return clocked;
}

/** Groups events by node, and drops those that have no text description, such as state snapshots. */
function groupByNode(events: RecordedRun['events']): readonly NodeTimeline[] {
  const timelines = new Map<NodeId, NodeTimeline>();
  for (const each of events) {
    const text = isTraceEvent(each) ? describeTraceEventBody(each) : `is ${each.type}`;
    if (text === null) continue;
    const { node } = each;
    const timeline: NodeTimeline = timelines.get(node) ?? { node, described: [], clock: new Map(), next: 0 };
    timelines.set(node, timeline);
    timeline.described.push({ event: each, text });
  }
  return [...timelines.values()];
}

/**
 * Picks the node whose next event should be processed, or returns null when none remain. It picks the
 * earliest event, but never a message's delivery before its send.
 */
function nextTimeline(
  timelines: readonly NodeTimeline[],
  unsent: ReadonlySet<MessageId>,
): NodeTimeline | null {
  let first: { readonly timeline: NodeTimeline; readonly waits: boolean; readonly atMs: number } | null =
    null;
  for (const timeline of timelines) {
    const event = timeline.described[timeline.next]?.event;
    if (event === undefined) continue;
    const waits = event.type === 'delivered' && unsent.has(event.message);
    const atMs = event.wallMs;
    // Every timeline can be waiting at once only if the file was edited.
    const isEarlier = first === null || (waits === first.waits ? atMs < first.atMs : first.waits);
    if (isEarlier) first = { timeline, waits, atMs };
  }
  return first?.timeline ?? null;
}
