import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import { localAt, type ViewClock, withMessages } from './clock.js';
import { reduce } from './reduce.js';
import { emptyView, heardMax, type ViewState } from './state.js';

/**
 * One item of a recording, with its time on this tab's clock: either a trace event or a note that a node went
 * down or returned.
 */
export type Heard = {
  readonly localMs: number;
  readonly what: { readonly event: TraceEvent } | { readonly node: NodeId; readonly isGone: boolean };
};

/** The view state after the first `count` items. */
type Image = { readonly count: number; readonly view: ViewState };

/** Number of items between checkpoints. It bounds the work needed to show any time to a few ms. */
const imageEvery = 1_000;
/**
 * Number of recent items that get no checkpoint, because late events from other nodes may still be inserted
 * among them.
 */
const unsettled = 500;
const lateMs = 300;

/**
 * Stores the trace events of one run in chronological order, so that the view state at any time can be
 * rebuilt.
 */
export class Recording {
  #heard: Heard[];
  /** The checkpoints in ascending order of `count`. The first marks the start of the recording. */
  #images: Image[];
  readonly #gone = new Map<NodeId, Heard>();
  /** The clock offset of each machine that was used to timestamp the stored items. */
  #offsets: ViewClock['offsets'] = new Map();

  /** The stored items in chronological order, at most `maxRecordedItems`. */
  get heard(): readonly Heard[] {
    return this.#heard;
  }

  /** `items` is the initial content, in chronological order. */
  constructor(run: string, heard: readonly Heard[] = []) {
    this.#heard = [...heard];
    this.#images = [{ count: 0, view: emptyView(run) }];
  }

  /**
   * Adds a batch of events. If some arrived late or the clock offsets changed, a live view has processed them
   * in the wrong order, and this returns a corrected clock. Otherwise it returns null.
   */
  add(told: ViewClock, events: readonly TraceEvent[]): ViewClock | null {
    const isLate = this.#add(told, events);
    const isOther = [...told.offsets].some(
      ([node, ms]) => Math.abs(ms - (this.#offsets.get(node) ?? ms)) > lateMs,
    );
    if (!isLate && !isOther) {
      this.#offsets = told.offsets;
      return null;
    }
    const all = this.#heard.flatMap(({ what }) => ('event' in what ? [what.event] : []));
    const clock = withMessages(told, all);
    this.#placeAnew(clock);
    return clock;
  }

  #placeAnew(clock: ViewClock): void {
    this.#offsets = clock.offsets;
    this.#images = this.#images.slice(0, 1);
    this.#heard = this.#heard
      .map((heard) =>
        'event' in heard.what
          ? { ...heard, localMs: localAt(clock, heard.what.event.node, heard.what.event.wallMs) }
          : heard,
      )
      .sort((a, b) => a.localMs - b.localMs);
    for (const node of [...this.#gone.keys()]) this.#addGone(clock, node, 0);
  }

  #add(clock: ViewClock, events: readonly TraceEvent[]): boolean {
    const news = events.map((event) => ({
      localMs: localAt(clock, event.node, event.wallMs),
      what: { event },
    }));
    const isLate = this.#take(clock, news);
    const gone = [...this.#gone.keys()];
    const told = gone.filter((node) => events.some((event) => event.node === node));
    const missed = gone.filter((node) =>
      events.some((event) => event.type === 'peer' && event.peer === node),
    );
    const moved = [...told, ...missed].filter((node) => this.#addGone(clock, node, 0));
    return isLate || told.length > 0 || moved.length > 0;
  }

  /**
   * Records which nodes the room currently knows to be down. Returns whether any of them turns out to have
   * gone down well before now.
   */
  addDown(clock: ViewClock, localMs: number, down: ReadonlySet<NodeId>): boolean {
    let isLate = false;
    for (const node of down) {
      if (this.#gone.has(node)) continue;
      this.#addGone(clock, node, localMs);
      isLate ||= localMs - (this.#gone.get(node)?.localMs ?? localMs) > lateMs;
    }
    for (const node of [...this.#gone.keys()]) {
      if (down.has(node)) continue;
      this.#gone.delete(node);
      this.#take(clock, [{ localMs, what: { node, isGone: false } }]);
    }
    return isLate;
  }

  /**
   * Records that a node went down, at the time when a peer lost its link or else at its last event. The time
   * can be revised, because a late joiner learns of a crash before it receives the node's last events.
   * Returns whether the recording changed.
   */
  #addGone(clock: ViewClock, node: NodeId, otherwiseMs: number): boolean {
    const before = this.#gone.get(node);
    // Ignore events of later incarnations, because the room may learn of a restart late.
    const life = before && this.#lastOf(node, this.#heard.indexOf(before))?.life;
    const lastMs = this.#lastOf(node, this.#heard.length, life)?.localMs;
    const localMs = this.#missedMs(node, lastMs ?? 0) ?? lastMs ?? otherwiseMs;
    if (before !== undefined) {
      if (before.localMs === localMs) return false;
      const place = this.#heard.indexOf(before);
      if (place >= 0) this.#heard.splice(place, 1);
      this.#images = this.#images.filter(({ count }) => count <= Math.max(0, place));
    }
    const gone: Heard = { localMs, what: { node, isGone: true } };
    this.#gone.set(node, gone);
    this.#take(clock, [gone]);
    return true;
  }

  /**
   * Returns when the first peer lost its link to a node, unless a link was restored since. This is more
   * accurate than the last event of a node that emits few events.
   */
  #missedMs(node: NodeId, sinceMs: number): number | null {
    let missedMs: number | null = null;
    for (let i = this.#heard.length - 1; i >= 0; i--) {
      const { what, localMs = 0 } = this.#heard[i] ?? {};
      if (what === undefined || localMs < sinceMs) break;
      if (!('event' in what) || what.event.type !== 'peer' || what.event.peer !== node) continue;
      if (what.event.up) break;
      missedMs = localMs;
    }
    return missedMs;
  }

  /**
   * Returns the time and incarnation of a node's last event among the first `end` items, ignoring
   * incarnations above `maxIncarnation`.
   */
  #lastOf(
    node: NodeId,
    end: number,
    lifeMax = Number.POSITIVE_INFINITY,
  ): { readonly localMs: number; readonly life: number } | null {
    for (let i = end - 1; i >= 0; i--) {
      const { what, localMs = 0 } = this.#heard[i] ?? {};
      if (what !== undefined && 'event' in what && what.event.node === node && what.event.life <= lifeMax)
        return { localMs, life: what.event.life };
    }
    return null;
  }

  /**
   * Rebuilds the view state at a time on this tab's clock, including events for that time that arrived later.
   */
  viewAt(clock: ViewClock, localMs: number): ViewState {
    // Treat the run as not paused at that time, even if it is paused now.
    const then = { ...clock, paused: false };
    const { view } = this.#imageAt(then, this.#placeBehind(localMs));
    return reduce(view, { run: view.run, events: [], nowMs: localMs, down: [...view.down], clock: then });
  }

  #take(clock: ViewClock, news: readonly Heard[]): boolean {
    const heard = this.#heard;
    let [earliest, latest, isLate] = [Number.POSITIVE_INFINITY, heard.at(-1)?.localMs ?? 0, false];
    for (const { localMs } of news) {
      isLate ||= latest - localMs > lateMs;
      earliest = Math.min(earliest, localMs);
      latest = Math.max(latest, localMs);
    }
    const place = this.#placeBehind(earliest);
    // The sort is stable, which preserves the order of one node's events with equal times.
    const behind = [...heard.splice(place), ...news].sort((a, b) => a.localMs - b.localMs);
    for (const item of behind) heard.push(item);
    this.#images = this.#images.filter(({ count }) => count <= place);
    if (heard.length - (this.#images.at(-1)?.count ?? 0) > imageEvery + unsettled)
      this.#imageAt({ ...clock, paused: false }, heard.length - unsettled);
    if (heard.length > heardMax) this.#forgetOldest();
    return isLate;
  }

  /**
   * Returns the view state after the first `end` items. It replays from the nearest checkpoint and stores new
   * checkpoints along the way.
   */
  #imageAt(clock: ViewClock, end: number): Image {
    let image = this.#images.findLast(({ count }) => count <= end);
    if (image === undefined) throw new Error('The recording has no initial checkpoint.');
    while (image.count < end) {
      const next = this.#heard.slice(image.count, Math.min(end, image.count + imageEvery));
      image = { count: image.count + next.length, view: replay(clock, image.view, next) };
      const isNew = image.count - (this.#images.at(-1)?.count ?? 0) >= imageEvery;
      if (isNew) this.#images.push(image);
    }
    return image;
  }

  #forgetOldest(): void {
    const first = this.#images.find(({ count }) => count >= heardMax / 8);
    if (first === undefined) return;
    this.#heard.splice(0, first.count);
    this.#images = this.#images
      .filter(({ count }) => count >= first.count)
      .map(({ count, view }) => ({ count: count - first.count, view }));
  }

  /** Returns the number of items at or before the given time. */
  #placeBehind(localMs: number): number {
    let [from, to] = [0, this.#heard.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      if ((this.#heard[middle]?.localMs ?? 0) <= localMs) from = middle + 1;
      else to = middle;
    }
    return from;
  }
}

/** Applies recorded items to a view state. The events between two up/down items are reduced as one batch. */
function replay(clock: ViewClock, before: ViewState, heard: readonly Heard[]): ViewState {
  let view = before;
  let events: TraceEvent[] = [];
  const flush = (nowMs: number, down: readonly NodeId[]): void => {
    view = reduce(view, { run: view.run, events, nowMs, down, clock });
    events = [];
  };
  for (const { what, localMs } of heard) {
    if ('event' in what) events.push(what.event);
    else {
      flush(localMs, [...view.down]);
      const others = [...view.down].filter((node) => node !== what.node);
      flush(localMs, what.isGone ? [...others, what.node] : others);
    }
  }
  flush(heard.at(-1)?.localMs ?? 0, [...view.down]);
  return view;
}
