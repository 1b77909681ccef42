import type { NodeId } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { CommandLogEntry } from '../narration/command-entry.js';

/** A list of directed links that are cut. */
export type CutLinks = Extract<TraceEvent, { readonly type: 'cuts' }>['links'];

/** The time of an event, in cluster time (`atMs`) and on this tab's own clock (`seenMs`). */
export type EventTime = { readonly atMs: number; readonly seenMs: number };

/** A notable event of a run, such as an election, a crash or a commit. */
export type TimelineEvent = EventTime &
  /** A node became leader. `untilMs` is when its leadership ended, or null while it lasts. */
  (
    | {
        readonly kind: 'elected';
        readonly node: NodeId;
        readonly epoch: number;
        readonly untilMs: number | null;
      }
    /** Nodes crashed at about the same time. `nodes` is sorted. */
    | { readonly kind: 'crashed'; readonly nodes: readonly NodeId[] }
    /** A node is up again. With `isReconnection`, it had only been unreachable and has kept its memory. */
    | {
        readonly kind: 'restarted';
        readonly node: NodeId;
        readonly isReconnection?: true;
        readonly isDiskLost?: true;
      }
    /** The set of disconnected network links changed. `links` is the new set. */
    | { readonly kind: 'cut'; readonly links: CutLinks }
    /** `count` consecutive entries were committed, of which `entry` is the last. `earlier` has the few before it. */
    | {
        readonly kind: 'committed';
        readonly entry: CommandLogEntry;
        readonly count: number;
        readonly earlier?: readonly { readonly entry: CommandLogEntry; readonly atMs: number }[];
      }
    /** `node` discarded an uncommitted entry, which another entry has replaced or will replace. */
    | { readonly kind: 'overwritten'; readonly entry: CommandLogEntry; readonly node: NodeId }
    /** `node` discarded a situation's entries, from index `first` to `last`. */
    | { readonly kind: 'truncated'; readonly node: NodeId; readonly first: number; readonly last: number }
    /** A client sent a command again, and a leader appended it as the new `entry`. */
    | { readonly kind: 'retried'; readonly entry: CommandLogEntry }
    /** A retry was committed as `entry`, but is not executed, because the original already was. */
    | { readonly kind: 'deduplicated'; readonly entry: CommandLogEntry }
    /** `node` started a new ballot. */
    | { readonly kind: 'prepare'; readonly node: NodeId; readonly epoch: number }
    /**
     * `node` proposed a value. If `isBound`, it had to adopt a previously accepted value instead of
     * its own.
     */
    | {
        readonly kind: 'proposes';
        readonly node: NodeId;
        readonly epoch: number;
        readonly value: string;
        readonly isBound: boolean;
      }
    /** The value that `node` originally proposed was chosen. */
    | { readonly kind: 'chosen'; readonly node: NodeId; readonly epoch: number; readonly value: string }
    /** The leader of this epoch equivocated: it sent conflicting proposals to two nodes. */
    | { readonly kind: 'equivocation'; readonly node: NodeId; readonly epoch: number }
    /** `count` consecutive messages were broadcast. The last one is `text`, sent by `node`. */
    | { readonly kind: 'broadcast'; readonly node: NodeId; readonly text: string; readonly count: number }
    /** Every running node has delivered the broadcast. */
    | { readonly kind: 'delivered-by-all'; readonly text: string }
    /** A user's program has received a request at `node`, or has replied to one with a result. */
    | { readonly kind: 'program-request' | 'program-reply'; readonly node: NodeId; readonly value: string }
    /** The programs of `nodes` have made the same output, which `key` identifies. */
    | {
        readonly kind: 'program-output';
        readonly key: string;
        readonly nodes: readonly NodeId[];
        readonly output: ProgramOutput;
        readonly value: string;
      }
    /** The programs of `nodes` have stopped with the same kind of error at the same line, which `key` identifies. */
    | {
        readonly kind: 'program-failed';
        readonly key: string;
        readonly nodes: readonly NodeId[];
        readonly problem: Extract<TraceEvent, { readonly type: 'note' }>['data'];
      }
  );

/** What a user's program has done with a value. */
export type ProgramOutput = 'delivered' | 'decided' | 'committed' | 'executed';

/** Maximum number of timeline events to keep, which is enough for a one-hour class. */
const maxTimelineEvents = 400;
const maxEarlierCommits = 5;

/** Crashes or cuts that are less than this far apart, in real-time ms, are merged into one timeline event. */
const simultaneousMs = 1_000;

/**
 * Returns the timeline with an event added. An event that continues an earlier one, such as another commit or
 * a simultaneous crash, is merged into it.
 */
export function appendTimelineEvent(
  events: readonly TimelineEvent[],
  event: TimelineEvent,
): readonly TimelineEvent[] {
  const last = events.at(-1);
  // Each node's trace is sampled at full speed, so an entry can be reported after those that follow it in the log.
  if (event.kind === 'committed') {
    const later = events.find((each) => each.kind === 'committed' && each.entry.index > event.entry.index);
    if (later?.kind === 'committed')
      return events.with(events.indexOf(later), { ...later, count: later.count + event.count });
  }
  if (event.kind === 'committed' && last?.kind === 'committed') {
    const earlier = [...(last.earlier ?? []), { entry: last.entry, atMs: last.atMs }].slice(
      -maxEarlierCommits,
    );
    return events.with(-1, { ...event, count: last.count + event.count, earlier });
  }
  if (event.kind === 'broadcast' && last?.kind === 'broadcast')
    return [...events.slice(0, -1), { ...event, count: last.count + event.count }];
  // Sort the nodes, because each page learns of simultaneous crashes in a different order.
  if (event.kind === 'crashed' && last?.kind === 'crashed' && event.seenMs - last.seenMs < simultaneousMs) {
    const nodes = [...new Set([...last.nodes, ...event.nodes])].sort();
    return [...events.slice(0, -1), { ...event, nodes }];
  }
  // One press cuts or restores the two directions of a link one after the other.
  if (
    event.kind === 'cut' &&
    last?.kind === 'cut' &&
    event.seenMs - last.seenMs < simultaneousMs &&
    !isSymmetric(last.links)
  )
    return events.with(-1, event);
  if (event.kind === 'elected') {
    // A node becomes leader at most once per epoch, so a second report is a late duplicate.
    const known = events.findLast(
      (each) => each.kind === 'elected' && each.node === event.node && each.epoch === event.epoch,
    );
    if (known !== undefined)
      return events.map((each) => (each === known ? { ...known, untilMs: null } : each));
  }
  // Every node that stored the entry reports the overwrite. Keep one, and name the same node on every page.
  if (event.kind === 'overwritten') {
    const row = events.slice(events.findLastIndex(({ kind }) => kind !== 'overwritten') + 1);
    const first = row.find((each) => each.kind === 'overwritten' && each.entry === event.entry);
    if (first?.kind === 'overwritten')
      return event.node < first.node
        ? events.with(events.indexOf(first), { ...first, node: event.node })
        : events;
  }
  // Clock skew can exceed the time it takes to choose a value, so insert a ballot before its own outcome.
  const chosenIndex =
    event.kind === 'prepare' || event.kind === 'proposes'
      ? events.findIndex((each) => each.kind === 'chosen' && each.epoch >= event.epoch)
      : -1;
  const outcome = events[chosenIndex];
  if (outcome !== undefined) {
    const { atMs, seenMs } = outcome;
    return events.toSpliced(chosenIndex, 0, { ...event, atMs, seenMs }).slice(-maxTimelineEvents);
  }
  if (
    event.kind === 'equivocation' &&
    events.some((each) => each.kind === 'equivocation' && each.epoch === event.epoch)
  )
    return events;
  return [...events, event].slice(-maxTimelineEvents);
}

/** Returns the timeline with the node's current leadership marked as ended at `untilMs`. */
export function markLeadershipEnded(
  events: readonly TimelineEvent[],
  node: NodeId,
  untilMs: number,
): readonly TimelineEvent[] {
  const last = events.findLast((event) => event.kind === 'elected' && event.node === node);
  if (last?.kind !== 'elected' || last.untilMs !== null) return events;
  return events.map((event) => (event === last ? { ...last, untilMs } : event));
}

function isSymmetric(links: CutLinks): boolean {
  const keys = new Set(links.map((link) => link.join()));
  return links.every(([from, to]) => keys.has(`${to},${from}`));
}

/** Returns the narration with an event added to its timeline, or unchanged if the event is null. */
export function withTimelineEvent<State extends { readonly events: readonly TimelineEvent[] }>(
  narration: State,
  event: TimelineEvent | null,
): State {
  return event === null ? narration : { ...narration, events: appendTimelineEvent(narration.events, event) };
}
