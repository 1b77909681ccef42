import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { kindOf, type TraceEvent } from '@quorate/shared/trace';
import type { Moment } from '../story/index.js';
import type { ActiveFault } from './app.js';
import { labAt, localOf, type ViewClock } from './model/clock.js';
import type { Heard, Recording } from './model/recording.js';
import type { ViewState } from './model/state.js';

/** The state of a run at an earlier time, which is given both on this tab's clock and in cluster time. */
export type PastView = {
  readonly view: ViewState;
  readonly faults: readonly ActiveFault[];
  readonly localMs: number;
  readonly labMs: number;
  /** The timeline event that the current replay leads up to, or null if a single instant is shown. */
  readonly outcome: Moment | null;
};

/** A run loaded from a recording: its final view, its end in cluster time, and all of its events. */
export type FinishedRun = { readonly view: ViewState; readonly endMs: number; readonly of: Recording };

/** Maximum number of changes to the active faults that are remembered. */
const faultsMax = 500;
/** Interval between the frames of a replay, in ms. */
const replayEveryMs = 60;

/** Records the displayed run, so that the UI can show its state at any earlier time or replay an interval. */
export class Past {
  /** The earlier state being displayed, or null while the view is live. */
  readonly shown: ReadonlySignal<PastView | null>;
  readonly #shown: Signal<PastView | null> = signal(null);
  /** The recording that this page shows, or null on a page with a live cluster. */
  readonly finished: Signal<FinishedRun | null> = signal(null);
  readonly #changed: () => void;
  #recording: { readonly run: string; readonly of: Recording } | null = null;
  #clock: ViewClock | null = null;
  /** The history of the active faults: each item applies from `localMs` onwards. */
  #faults: readonly { readonly localMs: number; readonly on: readonly ActiveFault[] }[] = [];
  #replay: ReturnType<typeof setInterval> | null = null;

  /** `changed` is called whenever the displayed time changes. */
  constructor(changed: () => void) {
    this.#changed = changed;
    this.shown = this.#shown;
  }

  /** Selects the run to record. Switching to a different run discards the previous history. */
  begin(run: string | null, newRecording: (run: string) => Recording): void {
    if (run === null || this.#recording?.run === run) return;
    if (this.finished.peek() === null) this.show(null);
    this.#recording = { run, of: newRecording(run) };
  }

  /**
   * Records a batch of events and the view state that resulted from it. If events arrived out of order, as
   * they do for a late joiner, returns the corrected clock and narration; otherwise returns null.
   * `hasSharedClock` means that all nodes use this tab's clock, so that the time of a crash is known exactly.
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
    // At real-time speed there are too many messages to display individually or to store.
    const isKept = (event: TraceEvent): boolean =>
      event.run === run && (clock.pace < 1 || event.type === 'note' || kindOf(event) !== 'noise');
    const kept = events.filter(isKept);
    const placedAnew = kept.length > 0 ? of.add(clock, kept) : null;
    const better = placedAnew ?? clock;
    const hasGoneLate = down !== before.down && of.addDown(better, nowMs, down);
    if (placedAnew === null && !(hasGoneLate && isOneClock)) return null;
    this.#clock = better;
    const shown = this.#shown.peek();
    // A newly opened projector view receives the history gradually, so recompute the state that it displays.
    if (shown !== null && this.#replay === null && this.finished.peek() === null)
      this.#show(labAt(better, shown.localMs), shown.outcome);
    return { clock: better, story: of.viewAt(better, nowMs).story };
  }

  /** All recorded events of the displayed run. */
  get heard(): readonly Heard[] {
    return (this.finished.peek() ?? this.#recording)?.of.heard ?? [];
  }

  /** Records the faults that are active from `localMs` onwards. */
  recordFaults(on: readonly ActiveFault[], localMs: number): void {
    this.#faults = [...this.#faults, { localMs, on }].slice(-faultsMax);
  }

  /** Shows the run as it was at `clusterMs`, or returns to the live view if it is null. */
  show(labMs: number | null): void {
    this.#endReplay();
    this.#show(labMs);
  }

  /**
   * Replays the interval from `fromMs` to `toMs` over `durationMs` of real time, and then stays at its end.
   * Pass false for `endsAtEvent` if the interval does not lead up to a timeline event.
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

  /** Returns the state of the displayed run at a cluster time, or null if nothing has been recorded. */
  #at(labMs: number): Pick<PastView, 'view' | 'localMs'> | null {
    const finished = this.finished.peek();
    const clock = finished?.view.clock ?? this.#clock;
    const of = finished?.of ?? this.#recording?.of;
    if (of === undefined || clock === null) return null;
    const localMs = localOf(clock, labMs);
    return { view: of.viewAt(clock, localMs), localMs };
  }
}

/**
 * Reconstructs cut faults from the nodes' traces, for times before this page received the room's fault list.
 */
function cutsTold({ story }: ViewState): readonly ActiveFault[] {
  return story.cut.map(([from, to]) => ({
    id: `${from} ${to}`,
    fault: { kind: 'cut', from, to },
    touched: 0,
  }));
}
