import { signal } from '@preact/signals';
import type { App } from '../app.js';
import { labAt } from '../model/clock.js';
import { reducers } from '../reducers.js';
import { Screen } from '../screen.js';
import { finishedRunOf } from './finished-run.js';

/** Minimum window width at which the event log fits beside the cluster diagram. */
const wideMinPx = 1_000;

/**
 * A replay covers enough cluster time for an election or a commit, and stretches it over several seconds of
 * real time.
 */
const ledToMs = 300;
const replayForMs = 12_000;

/** The UI state for viewing a recording, in which the end of the run takes the place of the present. */
export class RecordedScreen extends Screen {
  /** The cluster time of the failure, or null if there is no failure at a specific time. */
  readonly #brokenMs: number | null;

  constructor(app: App) {
    super(app, signal(reducers));
    const { recorded = null } = app;
    this.chosenView.value = 'stage';
    const finished = recorded === null ? null : finishedRunOf(recorded);
    const atMs = recorded?.broken?.atMs ?? null;
    this.#brokenMs = finished === null || atMs === null ? null : labAt(finished.view.clock, atMs);
    this.store.past.finished.value = finished;
    if (finished !== null) this.showBroken();
  }

  /** Shows the time of the failure with the events that led to it, or the end of the run if there is none. */
  showBroken(): void {
    this.goBack(this.#brokenMs ?? this.store.liveMs());
    if (this.#brokenMs !== null && innerWidth >= wideMinPx) this.panel.value = 'events';
  }

  /** Replays the lead-up to the failure in slow motion. */
  replayBroken(): void {
    if (this.#brokenMs === null) return;
    const fromMs = Math.max(0, this.#brokenMs - ledToMs);
    this.store.past.replay(fromMs, this.#brokenMs, replayForMs, false);
  }

  override goToNow(): void {
    this.jumpedTo.value = null;
    this.goBack(this.store.liveMs());
  }
}
