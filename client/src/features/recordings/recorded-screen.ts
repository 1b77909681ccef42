import { signal } from '@preact/signals';
import { localToClusterTime } from '../../model/view-state/clock.js';
import type { App } from '../../screens/app.js';
import { reducers } from '../../screens/reducers.js';
import { Screen } from '../../screens/screen.js';
import { buildFinishedRun } from './finished-run.js';

/** Minimum window width at which the event log fits beside the cluster diagram. */
const minWidePx = 1_000;

/**
 * The span of cluster time, in ms, that a slow-motion replay covers. It is enough for an election or a
 * commit.
 */
const replaySpanMs = 300;
const replayDurationMs = 12_000;

/**
 * The UI state for viewing a recorded run. Where a live screen shows the current state, this one shows the
 * end of the recording.
 */
export class RecordedScreen extends Screen {
  /** The cluster time of the failure, or null if there is no failure at a specific time. */
  readonly #failureMs: number | null;

  constructor(app: App) {
    super(app, signal(reducers));
    const { recorded = null } = app;
    this.chosenView.value = 'cluster';
    const finished = recorded === null ? null : buildFinishedRun(recorded);
    const atMs = recorded?.failure?.atMs ?? null;
    this.#failureMs =
      finished === null || atMs === null ? null : localToClusterTime(finished.view.clock, atMs);
    this.store.past.finished.value = finished;
    if (finished !== null) this.showFailure();
  }

  /** Shows the time of the failure with the events that led to it, or the end of the run if there is none. */
  showFailure(): void {
    this.showTime(this.#failureMs ?? this.store.liveMs());
    if (this.#failureMs !== null && innerWidth >= minWidePx) this.panel.value = 'events';
  }

  /** Replays the lead-up to the failure in slow motion. */
  replayFailure(): void {
    if (this.#failureMs === null) return;
    const fromMs = Math.max(0, this.#failureMs - replaySpanMs);
    this.store.past.replay(fromMs, this.#failureMs, replayDurationMs, false);
  }

  override goToNow(): void {
    this.jumpedTo.value = null;
    this.showTime(this.store.liveMs());
  }
}
