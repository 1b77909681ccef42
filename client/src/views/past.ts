import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { kindOf, type TraceEvent } from '@quorate/shared/trace';
import type { Moment } from '../story/index.js';
import type { ActiveFault } from './app.js';
import { labAt, localOf, type ViewClock } from './model/clock.js';
import type { Heard, Recording } from './model/recording.js';
import type { ViewState } from './model/state.js';

/** A moment that is shown in the place of now, on both clocks. */
export type PastView = {
  readonly view: ViewState;
  readonly faults: readonly ActiveFault[];
  readonly localMs: number;
  readonly labMs: number;
  /** What the time that goes by again has led to; null where a moment alone is shown. */
  readonly outcome: Moment | null;
};

/** A run loaded from a recording: its final view, its end in cluster time, and all of its events. */
export type FinishedRun = { readonly view: ViewState; readonly endMs: number; readonly of: Recording };

/** Changes of the faults that are remembered. */
const faultsMax = 500;
/** Between two pictures of a time that goes by again. */
const replayEveryMs = 60;

/** What was, of the run that is looked at: any moment of it can be shown, or a while go by again. */
export class Past {
  /** Null while now is shown. */
  readonly shown: ReadonlySignal<PastView | null>;
  readonly #shown: Signal<PastView | null> = signal(null);
  /** The recording that this page shows; null on a page with a cluster. */
  readonly finished: Signal<FinishedRun | null> = signal(null);
  readonly #changed: () => void;
  #recording: { readonly run: string; readonly of: Recording } | null = null;
  #clock: ViewClock | null = null;
  /** Which were on, from when on. */
  #faults: readonly { readonly localMs: number; readonly on: readonly ActiveFault[] }[] = [];
  #replay: ReturnType<typeof setInterval> | null = null;

  /** `changed`: another moment is to be drawn. */
  constructor(changed: () => void) {
    this.#changed = changed;
    this.shown = this.#shown;
  }

  /** This run is looked at. Another than before has another past. */
  begin(run: string | null, newRecording: (run: string) => Recording): void {
    if (run === null || this.#recording?.run === run) return;
    if (this.finished.peek() === null) this.show(null);
    this.#recording = { run, of: newRecording(run) };
  }

  /**
   * Takes what the view of that run has come to, and the events that brought it there. Answers with clock and story as they should be
   * where some of them came too late for that, as they do to who joins late. `isOneClock`: all nodes have this tab's; else nobody can say so exactly when one of them
   * has gone.
   */
  record(
    before: ViewState,
    { run, clock, down }: ViewState,
    events: readonly TraceEvent[],
    nowMs: number,
    isOneClock = false,
  ): Pick<ViewState, 'clock' | 'story'> | null {
    if (this.#recording?.run !== run) return null;
    this.#clock = clock;
    const { of } = this.#recording;
    // At real time messages are too many to be told apart, and to be kept.
    const isKept = (event: TraceEvent): boolean =>
      event.run === run && (clock.pace < 1 || event.type === 'note' || kindOf(event) !== 'noise');
    const kept = events.filter(isKept);
    const placedAnew = kept.length > 0 ? of.add(clock, kept) : null;
    const better = placedAnew ?? clock;
    const hasGoneLate = down !== before.down && of.addDown(better, nowMs, down);
    if (placedAnew === null && !(hasGoneLate && isOneClock)) return null;
    this.#clock = better;
    const shown = this.#shown.peek();
    // Who opens a wall now hears only bit by bit what it is to show.
    if (shown !== null && this.#replay === null && this.finished.peek() === null)
      this.#show(labAt(better, shown.localMs), shown.outcome);
    return { clock: better, story: of.viewAt(better, nowMs).story };
  }

  /** All events of the run that is shown. */
  get heard(): readonly Heard[] {
    return (this.finished.peek() ?? this.#recording)?.of.heard ?? [];
  }

  /** These faults are on from now on. */
  recordFaults(on: readonly ActiveFault[], localMs: number): void {
    this.#faults = [...this.#faults, { localMs, on }].slice(-faultsMax);
  }

  /** Shows the run as it was at `labMs`; null: as it is now. */
  show(labMs: number | null): void {
    this.#endReplay();
    this.#show(labMs);
  }

  /**
   * Lets the time between two moments go by again, within `forMs` of a person's time, and stays at the second. Without `isToMoment` it leads to none of the
   * story's.
   */
  replay(fromMs: number, toMs: number, forMs: number, isToMoment = true): void {
    this.#endReplay();
    const outcome = isToMoment && fromMs < toMs ? (this.#at(toMs)?.view.story.moments.at(-1) ?? null) : null;
    const begunMs = performance.now();
    const next = (): void => {
      const share = Math.min(1, (performance.now() - begunMs) / forMs);
      this.#show(fromMs + (toMs - fromMs) * share, outcome);
      if (share === 1) this.#endReplay();
    };
    this.#replay = setInterval(next, replayEveryMs);
    next();
  }

  #endReplay(): void {
    if (this.#replay !== null) clearInterval(this.#replay);
    this.#replay = null;
  }

  #show(labMs: number | null, outcome: Moment | null = null): void {
    if (labMs === null && this.#shown.peek() === null) return;
    const then = labMs === null ? null : this.#at(labMs);
    if (labMs === null || then === null) this.#shown.value = null;
    else {
      const { view, localMs } = then;
      const faults = this.#faults.findLast((since) => since.localMs <= localMs)?.on ?? cutsTold(view);
      this.#shown.value = { view, faults, localMs, labMs, outcome };
    }
    this.#changed();
  }

  /** The run that is looked at as it was then; null where nothing was heard. */
  #at(labMs: number): Pick<PastView, 'view' | 'localMs'> | null {
    const finished = this.finished.peek();
    const clock = finished?.view.clock ?? this.#clock;
    const of = finished?.of ?? this.#recording?.of;
    if (of === undefined || clock === null) return null;
    const localMs = localOf(clock, labMs);
    return { view: of.viewAt(clock, localMs), localMs };
  }
}

/** What was cut before this page knew of any faults, as the nodes tell it. */
function cutsTold({ story }: ViewState): readonly ActiveFault[] {
  return story.cut.map(([from, to]) => ({
    id: `${from} ${to}`,
    fault: { kind: 'cut', from, to },
    touched: 0,
  }));
}
