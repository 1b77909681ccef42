import { signal } from '@preact/signals';
import type { App } from '../app.js';
import { labAt } from '../model/clock.js';
import { reducers } from '../reducers.js';
import { Screen } from '../screen.js';
import { finishedRunOf } from './finished-run.js';

/** From this width on there is room for both, the picture and what led to it. */
const wideMinPx = 1_000;

/** Lab time in which a vote is won, or an entry committed, and a person's time in which one can follow that. */
const ledToMs = 300;
const replayForMs = 12_000;

/** A person's choices while they look at a run that is over: its end stands in the place of now. */
export class RecordedScreen extends Screen {
  /** When something went wrong, on the clock of the panels; null where nothing did at one moment. */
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

  /** Shows the moment at which something went wrong, with what led to it; the end where there is none. */
  showBroken(): void {
    this.goBack(this.#brokenMs ?? this.store.liveMs());
    if (this.#brokenMs !== null && innerWidth >= wideMinPx) this.panel.value = 'events';
  }

  /** Shows slowly how it came to that. */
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
