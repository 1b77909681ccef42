import type { NodeId } from '@quorate/protocols/core';
import {
  addNodeWeight,
  findFloodSurplus,
  getTraceEventWeight,
  indicatesBusyNode,
  maxTraceDelayMs,
  type TraceEvent,
  takeFromSurplus,
  trimQuietPeriod,
} from '@quorate/runtime/trace';
import type { TraceRules } from '../trace-rules.js';
import { type DisplayClock, eventToLocalTime } from './clock.js';
import { refineOffsetsFromMessages } from './clock-offsets.js';
import { applyEventsToViewState } from './reduce.js';
import { emptyViewState, maxRecordedItems, type ViewState } from './state.js';

/**
 * One item of a recording, with its time on this tab's clock: either a trace event or a note that a node went
 * down or returned.
 */
export type RecordedItem = {
  readonly localMs: number;
  readonly what: { readonly event: TraceEvent } | { readonly node: NodeId; readonly isGone: boolean };
};

/** A cached view state, computed from the first `count` recorded events. */
type ViewCheckpoint = { readonly count: number; readonly view: ViewState };

/**
 * Number of recorded events between cached view states. It bounds the work needed to show any time to a few
 * ms.
 */
const checkpointInterval = 1_000;
/**
 * Number of most recent events for which no view state is cached, because late events from other nodes may
 * still be inserted among them.
 */
const unsettledTailLength = 500;
const lateMs = 300;

/**
 * Stores the trace events of one run in chronological order, so that the view state at any time can be
 * rebuilt.
 */
export class TraceRecording {
  readonly #rules: TraceRules;
  #items: RecordedItem[];
  #weight = 0;
  readonly #nodeWeights = new Map<NodeId, number>();
  /** The cached view states, oldest first. The first is the state at the start of the recording. */
  #checkpoints: ViewCheckpoint[];
  /** The record of each node that is down, and when this tab learned of the outage. */
  readonly #gone = new Map<NodeId, { readonly item: RecordedItem; readonly noticedMs: number }>();
  /** When each node last became reachable again. Its next crash cannot be earlier. */
  readonly #returnedMs = new Map<NodeId, number>();
  /** The clock offset of each machine that was used to timestamp the latest items. */
  #offsets: DisplayClock['offsets'] = new Map();
  /** Whether all stored items were timestamped with `#offsets`. */
  #hasUniformOffsets = false;

  /** The stored items in chronological order, at most `maxRecordedItems`. */
  get items(): readonly RecordedItem[] {
    return this.#items;
  }

  /** Creates a recording of `run` that initially contains `items`, which must be in chronological order. */
  constructor(rules: TraceRules, run: string, items: readonly RecordedItem[] = []) {
    this.#rules = rules;
    this.#items = [...items];
    for (const item of items) this.#account(item, 1);
    this.#checkpoints = [{ count: 0, view: emptyViewState(run) }];
  }

  /**
   * Adds a batch of trace events to the recording. If they show that the live view has applied events in the
   * wrong order, returns a corrected clock for rebuilding that view. Otherwise returns null.
   */
  add(currentClock: DisplayClock, events: readonly TraceEvent[]): DisplayClock | null {
    const isLate = this.#add(currentClock, events);
    const hasOffsetChanged = [...currentClock.offsets].some(
      ([node, ms]) => Math.abs(ms - (this.#offsets.get(node) ?? ms)) > lateMs,
    );
    this.#setOffsets(currentClock);
    if (!isLate && !hasOffsetChanged) return null;
    // In a large room most batches are late, so their cost must not grow with the recording.
    const sinceMs = events.reduce(
      (ms, { node, wallMs }) => Math.min(ms, eventToLocalTime(currentClock, node, wallMs)),
      Number.POSITIVE_INFINITY,
    );
    const from = hasOffsetChanged ? 0 : Math.max(0, this.#countUpTo(sinceMs) - unsettledTailLength);
    const recent = this.#items.slice(from).flatMap(({ what }) => ('event' in what ? [what.event] : []));
    const clock = refineOffsetsFromMessages(currentClock, recent);
    this.#setOffsets(clock);
    // On a busy page every batch is late. Discarding the checkpoints each time would make it busier still.
    if (!this.#hasUniformOffsets) this.#retime(clock);
    return clock;
  }

  #setOffsets({ offsets }: DisplayClock): void {
    this.#hasUniformOffsets &&= [...offsets].every(([node, ms]) => this.#offsets.get(node) === ms);
    this.#offsets = offsets;
  }

  #retime(clock: DisplayClock): void {
    this.#hasUniformOffsets = true;
    this.#checkpoints = this.#checkpoints.slice(0, 1);
    this.#items = this.#items
      .map((items) =>
        'event' in items.what
          ? { ...items, localMs: eventToLocalTime(clock, items.what.event.node, items.what.event.wallMs) }
          : items,
      )
      .sort((a, b) => a.localMs - b.localMs);
    for (const [node, { noticedMs }] of [...this.#gone]) this.#addGone(clock, node, noticedMs);
  }

  #add(clock: DisplayClock, events: readonly TraceEvent[]): boolean {
    const added = events.map((event) => ({
      localMs: eventToLocalTime(clock, event.node, event.wallMs),
      what: { event },
    }));
    const isBuffered = events.some((event) => event.isIdle || indicatesBusyNode(event));
    const expectedDelayMs = isBuffered ? maxTraceDelayMs : 0;
    const isLate = this.#insert(clock, added) > expectedDelayMs + lateMs;
    const gone = [...this.#gone];
    const reporting = gone.filter(([node]) => events.some((event) => event.node === node));
    const missed = gone.filter(([node]) =>
      events.some((event) => event.type === 'peer' && event.peer === node),
    );
    const moved = [...reporting, ...missed].filter(([node, { noticedMs }]) =>
      this.#addGone(clock, node, noticedMs),
    );
    return isLate || reporting.length > 0 || moved.length > 0;
  }

  /**
   * Records which nodes are currently down. Returns true if one of them went down well before this tab
   * learned of it.
   */
  addDown(clock: DisplayClock, localMs: number, down: ReadonlySet<NodeId>): boolean {
    let isLate = false;
    for (const node of down) {
      // A crash that the node reported itself is already recorded, at its exact time.
      if (this.#gone.has(node) || this.#lastOf(node, this.#items.length)?.type === 'crashed') continue;
      this.#addGone(clock, node, localMs);
      isLate ||= localMs - (this.#gone.get(node)?.item.localMs ?? localMs) > lateMs;
    }
    for (const node of [...this.#gone.keys()]) {
      if (down.has(node)) continue;
      this.#gone.delete(node);
      this.#returnedMs.set(node, localMs);
      this.#insert(clock, [{ localMs, what: { node, isGone: false } }]);
    }
    return isLate;
  }

  /**
   * Records that a node went down, and returns whether the recording changed.
   *
   * The crash is dated at the moment when a peer lost its connection to the node, or else at the node's last
   * event. Call it again to revise that time if more of the node's events arrive.
   */
  #addGone(clock: DisplayClock, node: NodeId, noticedMs: number): boolean {
    const before = this.#gone.get(node)?.item;
    // Ignore events of later incarnations, because the room may learn of a restart late.
    const incarnation = before && this.#lastOf(node, this.#items.indexOf(before))?.incarnation;
    const lastMs = this.#lastOf(node, this.#items.length, incarnation)?.localMs;
    // A peer may report the loss long afterwards, for example when it is isolated.
    const estimatedMs = Math.min(this.#missedMs(node, lastMs ?? 0) ?? lastMs ?? noticedMs, noticedMs);
    const localMs = Math.max(estimatedMs, lastMs ?? estimatedMs, this.#returnedMs.get(node) ?? estimatedMs);
    if (before !== undefined) {
      if (before.localMs === localMs) return false;
      const index = this.#items.indexOf(before);
      if (index >= 0) {
        this.#items.splice(index, 1);
        this.#account(before, -1);
      }
      this.#checkpoints = this.#checkpoints.filter(({ count }) => count <= Math.max(0, index));
    }
    const item: RecordedItem = { localMs, what: { node, isGone: true } };
    this.#gone.set(node, { item, noticedMs });
    this.#insert(clock, [item]);
    return true;
  }

  /**
   * Returns when a peer first lost its connection to a node, as an estimate of when the node crashed. Returns
   * null if no connection was lost, or all have been restored since.
   */
  #missedMs(node: NodeId, sinceMs: number): number | null {
    let missedMs: number | null = null;
    // A late joiner reports a crashed node as up at first, which says nothing about the other peers' connections.
    const restored = new Set<NodeId>();
    for (let i = this.#items.length - 1; i >= 0; i--) {
      const { what, localMs = 0 } = this.#items[i] ?? {};
      if (what === undefined || localMs < sinceMs) break;
      // A connection that was lost after the node's restart says nothing about its crash.
      if ('event' in what && what.event.node === node && localMs > sinceMs) missedMs = null;
      if (!('event' in what) || what.event.type !== 'peer' || what.event.peer !== node) continue;
      if (what.event.up) restored.add(what.event.node);
      else if (!restored.has(what.event.node)) missedMs = localMs;
    }
    return missedMs;
  }

  /**
   * Returns the time, incarnation and type of a node's last event among the first `end` items, ignoring
   * incarnations above `maxIncarnation`.
   */
  #lastOf(
    node: NodeId,
    end: number,
    maxIncarnation = Number.POSITIVE_INFINITY,
  ): { readonly localMs: number; readonly incarnation: number; readonly type: TraceEvent['type'] } | null {
    for (let i = end - 1; i >= 0; i--) {
      const { what, localMs = 0 } = this.#items[i] ?? {};
      if (what === undefined || !('event' in what) || what.event.node !== node) continue;
      const { incarnation, type } = what.event;
      if (incarnation <= maxIncarnation) return { localMs, incarnation, type };
    }
    return null;
  }

  /**
   * Rebuilds the view state at a time on this tab's clock, including events for that time that arrived later.
   */
  viewAt(clock: DisplayClock, localMs: number): ViewState {
    // Treat the run as not paused at that time, even if it is paused now.
    const then = { ...clock, paused: false };
    const { view } = this.#checkpointAt(then, this.#countUpTo(localMs));
    return applyEventsToViewState(this.#rules, view, {
      run: view.run,
      events: [],
      nowMs: localMs,
      down: [...view.down],
      clock: then,
    });
  }

  /** Inserts items in chronological order. Returns how far out of order the most delayed item was, in ms. */
  #insert(clock: DisplayClock, added: readonly RecordedItem[]): number {
    const items = this.#items;
    let [earliest, latest, delayMs] = [Number.POSITIVE_INFINITY, items.at(-1)?.localMs ?? 0, 0];
    for (const { localMs } of added) {
      delayMs = Math.max(delayMs, latest - localMs);
      earliest = Math.min(earliest, localMs);
      latest = Math.max(latest, localMs);
    }
    const index = this.#countUpTo(earliest);
    // The sort is stable, which preserves the order of one node's events with equal times.
    const behind = [...items.splice(index), ...added].sort((a, b) => a.localMs - b.localMs);
    for (const item of behind) items.push(item);
    this.#checkpoints = this.#checkpoints.filter(({ count }) => count <= index);
    // Add at most one checkpoint, before this batch, so that a long history is not reduced until it is viewed.
    const nextCount = (this.#checkpoints.at(-1)?.count ?? 0) + checkpointInterval;
    if (index > nextCount + unsettledTailLength) this.#checkpointAt({ ...clock, paused: false }, nextCount);
    for (const item of added) this.#account(item, 1);
    this.#forgetFloods();
    this.#forgetQuiet();
    if (this.#weight > maxRecordedItems) this.#forgetOldest(clock);
    return delayMs;
  }

  /**
   * Returns the view state after the first `end` items. It replays from the nearest checkpoint and stores new
   * checkpoints along the way.
   */
  #checkpointAt(clock: DisplayClock, end: number): ViewCheckpoint {
    let checkpoint = this.#checkpoints.findLast(({ count }) => count <= end);
    if (checkpoint === undefined) throw new Error('The recording has no initial checkpoint.');
    while (checkpoint.count < end) {
      const next = this.#items.slice(checkpoint.count, Math.min(end, checkpoint.count + checkpointInterval));
      checkpoint = {
        count: checkpoint.count + next.length,
        view: replay(this.#rules, clock, checkpoint.view, next),
      };
      const isNew = checkpoint.count - (this.#checkpoints.at(-1)?.count ?? 0) >= checkpointInterval;
      if (isNew) this.#checkpoints.push(checkpoint);
    }
    return checkpoint;
  }

  #account({ what }: RecordedItem, sign: 1 | -1): void {
    this.#weight += sign * ('event' in what ? getTraceEventWeight(what.event) : 1);
    if ('event' in what) addNodeWeight(this.#nodeWeights, what.event, sign);
  }

  /** Evicts events of flooding nodes, before they displace the history of the others. */
  #forgetFloods(): void {
    const surplus = findFloodSurplus(this.#nodeWeights, maxRecordedItems);
    if (surplus.size === 0) return;
    // A node's earliest events stay, because they probably precede its flood.
    const kept = new Map([...surplus.keys()].map((node) => [node, maxRecordedItems / 8]));
    this.#items = this.#items.filter((item) => {
      const isEvicted =
        'event' in item.what &&
        !takeFromSurplus(kept, item.what.event) &&
        takeFromSurplus(surplus, item.what.event);
      if (isEvicted) this.#account(item, -1);
      return !isEvicted;
    });
    this.#checkpoints = this.#checkpoints.slice(0, 1);
  }

  /** No node changes in a quiet period, so a time in its removed middle shows the state from its start. */
  #forgetQuiet(): void {
    const { index, removed } = trimQuietPeriod(this.#items, ({ what }) =>
      'event' in what ? what.event : undefined,
    );
    if (removed.length === 0) return;
    for (const item of removed) this.#account(item, -1);
    this.#checkpoints = this.#checkpoints.filter(({ count }) => count <= index);
  }

  #forgetOldest(clock: DisplayClock): void {
    let surplus = 0;
    for (const item of this.#items) {
      if (this.#weight <= (maxRecordedItems * 7) / 8) break;
      this.#account(item, -1);
      surplus += 1;
    }
    const first = this.#checkpointAt({ ...clock, paused: false }, surplus);
    const later = this.#checkpoints.filter(({ count }) => count > surplus);
    this.#items.splice(0, surplus);
    this.#checkpoints = [first, ...later].map(({ count, view }) => ({ count: count - surplus, view }));
  }

  /** Returns the number of items at or before the given time. */
  #countUpTo(localMs: number): number {
    let [from, to] = [0, this.#items.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      if ((this.#items[middle]?.localMs ?? 0) <= localMs) from = middle + 1;
      else to = middle;
    }
    return from;
  }
}

/** Applies recorded trace events, and records of nodes going down or returning, to a view state. */
function replay(
  rules: TraceRules,
  clock: DisplayClock,
  before: ViewState,
  items: readonly RecordedItem[],
): ViewState {
  let view = before;
  let events: TraceEvent[] = [];
  const flush = (nowMs: number, down: readonly NodeId[]): void => {
    view = applyEventsToViewState(rules, view, { run: view.run, events, nowMs, down, clock });
    events = [];
  };
  for (const { what, localMs } of items) {
    if ('event' in what) events.push(what.event);
    else {
      flush(localMs, [...view.down]);
      const others = [...view.down].filter((node) => node !== what.node);
      flush(localMs, what.isGone ? [...others, what.node] : others);
    }
  }
  flush(items.at(-1)?.localMs ?? 0, [...view.down]);
  return view;
}
