import type { NodeId } from '@quorate/protocols/core';
import type { MessageId } from '@quorate/runtime/trace';
import { describeTraceEventBody } from '@quorate/simulator';
import { isTraceEvent, type RecordedRun } from './recorded-run.js';

/**
 * The two header lines of a log for the ShiViz visualiser. The first is the regular expression that parses an
 * event. The second separates executions, and is empty because there is only one.
 */
const header = ['(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})', ''];

/**
 * Returns the lines of a ShiViz log of the run: for each event its description, then its host and vector
 * clock.
 */
export function toShiViz(run: RecordedRun): readonly string[] {
  const hosts = hostNames(run);
  const hostOf = (node: NodeId): string => hosts.get(node) ?? node;
  const lines = assignVectorClocks(run.events).flatMap(({ event, text, clock }) => {
    const counts = Object.fromEntries([...clock].map(([other, count]) => [hostOf(other), count]));
    const description = escapeLineBreaks(text.replace(/\w+/g, hostOf));
    return [description, `${hostOf(event.node)} ${JSON.stringify(counts)}`];
  });
  return [...header, ...lines];
}

/** Escapes every character that `.` does not match in a regular expression. */
function escapeLineBreaks(text: string): string {
  return text.replace(/\r\n|[\n\r\u2028\u2029]/g, '\\n');
}

/** Returns a unique ShiViz host name for each node. */
function hostNames({ names, events }: RecordedRun): ReadonlyMap<NodeId, string> {
  const displayNames = new Map([
    ...events.map(({ node }) => [node, node] as const),
    ...Object.entries(names),
  ]);
  const hosts = new Map<NodeId, string>();
  const taken = new Set<string>();
  for (const [node, name] of displayNames) {
    let host = name.replace(/\s+/g, '_');
    // ShiViz uses host names as keys of plain objects, so a name such as `constructor` crashes it.
    while (host === '' || taken.has(host) || host in Object.prototype) host = `${host}_${node}`;
    taken.add(host);
    hosts.set(node, host);
  }
  return hosts;
}

/**
 * A vector clock: for each node, the number of its events that happened before this event, including the
 * event itself.
 */
type VectorClock = ReadonlyMap<NodeId, number>;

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
