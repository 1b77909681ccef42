import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { RunId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { RoomInfo } from '../api/types.js';
import type { Moment } from '../story/index.js';
import type { App } from './app.js';
import { DrawBudget } from './draw-budget.js';
import { Guard } from './guard.js';
import { labAt } from './model/clock.js';
import type { RunViews } from './model/reduce-runs.js';
import { emptyView, heardMax, type ViewState } from './model/state.js';
import { isThere } from './model/waiting.js';
import { Past } from './past.js';
import type { Reducers } from './reducers.js';

/** One animation frame: the state, and the instant that all panels show. `outcome`: what a time that goes by again has led to. */
export type Frame = {
  readonly view: ViewState;
  readonly nowMs: number;
  readonly labMs: number;
  readonly outcome: Moment | null;
};

/** Panels made of elements change at most this often; what moves is drawn each frame. */
const panelsEveryMs = 100;
/** Events waiting for a frame, beyond which they are reduced at once: a hidden tab has no frames. */
const pendingMax = 4000;
/**
 * A node that handles more messages than can be told is busy, and what draws here may be the same machine: then a
 * picture four times a second is all that a person can read anyhow.
 */
const crowdedEveryMs = 250;
const crowdedForMs = 1000;
/** While paused nothing moves but marks that fade. */
const stillAfterMs = 3000;
/** A page that was loaded anew finds the others again: until then they are not gone. Less than `stillAfterMs`, or a paused lab would hide who is. */
const linksWithinMs = 2000;

/**
 * Takes an app's trace events, reduces them once a frame, and tells whoever draws. `panels` is the state of the run that is
 * looked at: as it is shown, now (as of at most `panelsEveryMs` ago) or at a moment of the past. `now` is the same, whatever is shown.
 */
export class ViewStore {
  readonly panels: ReadonlySignal<ViewState>;
  readonly now: ReadonlySignal<ViewState>;
  readonly past = new Past(() => this.stir());
  /** The run that the line of moments tells of: the current one, or the one loaded from a recording. */
  readonly told: ReadonlySignal<ViewState>;
  readonly #now = signal(emptyView(null));
  readonly #app: App;
  readonly #reducers: ReadonlySignal<Reducers | null>;
  readonly #painters = new Set<(frame: Frame) => void>();
  #views: RunViews = new Map();
  /** The view of the run that is looked at; the last one's when it has stopped. */
  #view = emptyView(null);
  #shown: RunId | null = null;
  #pending: TraceEvent[] = [];
  readonly #budget = new DrawBudget(() => this.#drawn());
  readonly #guard: Guard;
  #armed = false;
  /** Another picture is wanted once the one that is being drawn is done. */
  #isNextDue = false;
  #panelsAtMs = 0;
  #crowdedUntilMs = 0;
  /** When something last happened, whose marks may still be fading. */
  #stirredAtMs = 0;
  #roomSeen: RoomInfo | null = null;
  readonly #met = new Set<string>();
  /** When this page first knew of a room. */
  #cameAtMs: number | null = null;

  /** Events wait for as long as `reducers` is null. */
  constructor(app: App, reducers: ReadonlySignal<Reducers | null>, guard = new Guard()) {
    this.#app = app;
    this.#reducers = reducers;
    this.#guard = guard;
    this.now = this.#now;
    this.panels = computed(() => this.past.shown.value?.view ?? this.#now.value);
    this.told = computed(() => this.past.finished.value?.view ?? this.#now.value);
    app.onTrace((events) => this.#take(events));
    const shown = computed(() => app.status.value.run);
    effect(() => {
      // Another run is looked at, of which nobody may have anything to tell.
      if (reducers.value !== null && shown.value !== this.#shown) this.#arm();
    });
  }

  /** Calls `painter` in animation frames, as many as there is time for. Answers with a function that ends it. */
  onFrame(painter: (frame: Frame) => void): () => void {
    this.#painters.add(painter);
    this.#arm();
    return () => {
      this.#painters.delete(painter);
      this.#guard.forget(painter);
    };
  }

  /** Draws once more even when the lab stands still: something else of the picture is another. */
  stir(): void {
    this.#arm();
  }

  /** Lab time of what is shown, on the clock that all panels share. */
  labNowMs(): number {
    return this.past.shown.peek()?.labMs ?? this.liveMs();
  }

  /** Lab time now, whatever is shown; of a recording, its end. */
  liveMs(): number {
    return this.past.finished.peek()?.endMs ?? labAt(this.#view.clock, wallNowMs());
  }

  /** This tab's clock at what is shown. It stands still with the lab: what is news then stays news for as long as people talk about it. */
  localNowMs(): number {
    const { paused, segments } = this.#view.clock;
    return this.past.shown.peek()?.localMs ?? (paused ? segments.at(-1)?.localMs : undefined) ?? wallNowMs();
  }

  #take(events: readonly TraceEvent[]): void {
    for (const event of events) {
      this.#pending.push(event);
      if (event.type === 'gap') this.#crowdedUntilMs = wallNowMs() + crowdedForMs;
    }
    if (this.#pending.length > pendingMax) this.#reduce(wallNowMs());
    this.#arm();
  }

  #arm(): void {
    if (this.#armed) return;
    if (this.#budget.isDrawing) {
      this.#isNextDue = true;
      return;
    }
    this.#armed = true;
    const paint = (): number => requestAnimationFrame(() => this.#paint());
    const { pace } = this.#view.clock;
    // In slow motion a person can follow what moves, even where not all is told.
    const waitMs = pace >= 1 && this.#isCrowded() ? crowdedEveryMs : this.#budget.waitMs(pace);
    if (waitMs > 0) setTimeout(paint, waitMs);
    else paint();
  }

  #drawn(): void {
    if (!this.#isNextDue) return;
    this.#isNextDue = false;
    this.#arm();
  }

  /** Nodes leave events out, so the picture is a summary already: it needs no frame of its own for each change. */
  #isCrowded(): boolean {
    return wallNowMs() < this.#crowdedUntilMs;
  }

  #paint(): void {
    this.#armed = false;
    this.#budget.drawing();
    const nowMs = wallNowMs();
    if (this.#pending.length > 0) this.#stirredAtMs = nowMs;
    // Nobody tells anything while the lab is paused, and what will not be heard of again goes all the same.
    const { paused } = this.#view.clock;
    const isOther = this.#isOther();
    if (this.#pending.length > 0 || paused || isOther || this.#roomSeen !== this.#app.room.peek())
      this.#reduce(nowMs);
    if (this.#isStale() && (isOther || nowMs - this.#panelsAtMs >= panelsEveryMs)) {
      this.#panelsAtMs = nowMs;
      this.#guard.run('panels', () => {
        this.#now.value = this.#view;
      });
    }
    const past = this.past.shown.peek();
    const frame =
      past === null
        ? { view: this.#view, nowMs, labMs: labAt(this.#view.clock, nowMs), outcome: null }
        : { view: past.view, nowMs: past.localMs, labMs: past.labMs, outcome: past.outcome };
    for (const painter of this.#painters) this.#guard.run(painter, () => painter(frame));
    const isStill = (past !== null || this.#view.clock.paused) && nowMs - this.#stirredAtMs > stillAfterMs;
    if ((this.#painters.size > 0 && !isStill) || this.#isStale()) this.#arm();
  }

  /** Another run is to be shown than was so far. */
  #isOther(): boolean {
    const { run } = this.#app.status.peek();
    return run !== null && run !== this.#shown;
  }

  #isStale(): boolean {
    return this.#now.peek() !== this.#view;
  }

  /** All that have been in the room and are not there now: whoever was removed stands in no list. */
  #down(): readonly string[] {
    this.#roomSeen = this.#app.room.peek();
    const tabs = this.#roomSeen?.tabs ?? [];
    if (tabs.length > 0) this.#cameAtMs ??= wallNowMs();
    const isNew = wallNowMs() - (this.#cameAtMs ?? 0) < linksWithinMs;
    for (const tab of tabs) if (!isNew || tab.presence === 'here') this.#met.add(tab.id);
    const there = new Set(tabs.filter(isThere).map(({ id }) => id));
    return [...this.#met].filter((id) => !there.has(id));
  }

  #reduce(nowMs: number): void {
    const reducers = this.#reducers.peek();
    if (reducers === null) {
      // They may never come. The next keyframe tells how each node is.
      if (this.#pending.length > heardMax) this.#pending = [];
      return;
    }
    const events = this.#pending;
    this.#pending = [];
    // Events of a batch that breaks are lost; the next keyframe tells how each node is.
    this.#guard.run('reduce', () => {
      const isOneClock = this.#app.lab !== null;
      this.#views = reducers.reduceRuns(this.#views, {
        on: this.#on(),
        events,
        nowMs,
        down: this.#down(),
        isOneClock,
      });
    });
    this.#shown = this.#app.status.peek().run ?? this.#shown;
    const shown = this.#shown;
    const before = this.#view;
    this.#view = (shown === null ? undefined : this.#views.get(shown)) ?? this.#view;
    this.#guard.run('record', () => {
      this.past.begin(this.#view.run, reducers.newRecording);
      const better = this.past.record(before, this.#view, events, nowMs, this.#app.lab !== null);
      if (better !== null && shown !== null) this.#retell(shown, better);
    });
  }

  #retell(run: RunId, better: Pick<ViewState, 'clock' | 'story'>): void {
    this.#view = { ...this.#view, ...better };
    this.#views = new Map(this.#views).set(run, this.#view);
  }

  /** The runs that the room tells of, and the one that was looked at last. */
  #on(): readonly RunId[] {
    const { run } = this.#app.status.peek();
    const groups = this.#app.groups.peek().map((group) => group.run);
    const [shown, last] = [run, this.#shown].map((id) => (id === null ? [] : [id]));
    return [...new Set([...groups, ...(shown ?? []), ...(last ?? [])])];
  }
}

/** This machine's clock in ms since 1970, with fractions. */
export function wallNowMs(): number {
  return performance.timeOrigin + performance.now();
}
