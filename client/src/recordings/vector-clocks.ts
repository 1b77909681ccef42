import type { NodeId } from '@quorate/shared/core';
import { transcriptText } from '@quorate/shared/sim';
import type { MessageId } from '@quorate/shared/trace';
import { isTold, type RecordedRun } from './recorded-run.js';

/**
 * A vector clock: for each node, the number of its events that happened before this event, including the
 * event itself.
 */
export type VectorClock = ReadonlyMap<NodeId, number>;

/** An event with its description and vector clock. */
export type Clocked = Happened & { readonly clock: VectorClock };

type Happened = { readonly event: RecordedRun['heard'][number]; readonly text: string };

/** One node's events in order, with its current vector clock and the index of the next event to process. */
type Line = {
  readonly node: NodeId;
  readonly happened: Happened[];
  readonly clock: Map<NodeId, number>;
  next: number;
};

/**
 * Assigns vector clocks that capture the happened-before relation, and returns the events in causal order. A
 * delivery merges the sender's clock, unless the matching send is missing from the trace.
 */
export function withClocks(heard: RecordedRun['heard']): readonly Clocked[] {
  const lines = linesOf(heard);
  const sent = new Map<MessageId, VectorClock>();
  /**
   * Messages whose send event has not been processed yet. With clock skew, a delivery can have an earlier
   * timestamp than its send.
   */
  const unsent = new Set(heard.flatMap((each) => (each.type === 'sent' ? [each.message] : [])));
  const clocked: Clocked[] = [];
  for (let line = nextOf(lines, unsent); line !== null; line = nextOf(lines, unsent)) {
    const happened = line.happened[line.next];
    if (happened === undefined) break;
    const { node, clock } = line;
    const { event } = happened;
    line.next += 1;
    if (event.type === 'delivered')
      for (const [other, count] of sent.get(event.message) ?? [])
        clock.set(other, Math.max(count, clock.get(other) ?? 0));
    clock.set(node, line.next);
    const now = new Map(clock);
    clocked.push({ ...happened, clock: now });
    if (event.type !== 'sent') continue;
    sent.set(event.message, now);
    unsent.delete(event.message);
  }
  return clocked;
}

/** Groups events by node, and drops those without a transcript line, such as state snapshots. */
function linesOf(heard: RecordedRun['heard']): readonly Line[] {
  const lines = new Map<NodeId, Line>();
  for (const each of heard) {
    const text = isTold(each) ? transcriptText(each) : `is ${each.type}`;
    if (text === null) continue;
    const { node } = each;
    const line: Line = lines.get(node) ?? { node, happened: [], clock: new Map(), next: 0 };
    lines.set(node, line);
    line.happened.push({ event: each, text });
  }
  return [...lines.values()];
}

/**
 * Returns the timeline whose next event is the earliest that is not waiting for a send, or null when all
 * events are processed.
 */
function nextOf(lines: readonly Line[], unsent: ReadonlySet<MessageId>): Line | null {
  let first: { readonly line: Line; readonly waits: boolean; readonly atMs: number } | null = null;
  for (const line of lines) {
    const event = line.happened[line.next]?.event;
    if (event === undefined) continue;
    const waits = event.type === 'delivered' && unsent.has(event.message);
    const atMs = event.wallMs;
    // Every timeline can be waiting at once only if the file was edited.
    const isEarlier = first === null || (waits === first.waits ? atMs < first.atMs : first.waits);
    if (isEarlier) first = { line, waits, atMs };
  }
  return first?.line ?? null;
}
