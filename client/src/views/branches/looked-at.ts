import { effect } from '@preact/signals';
import { placeOf, timeOf } from '../../story/index.js';
import type { App } from '../app.js';
import { screenOf } from '../screens.js';

/**
 * Returns the timeline position being displayed, or null while the view is live. It returns a position
 * instead of a time because a replayed run has the same timeline but a different clock.
 */
export function lookedAt(app: App): number | null {
  const { store } = screenOf(app);
  const past = store.past.shown.peek();
  if (past === null) return null;
  const { moments } = store.told.peek().story;
  // This must be the exact inverse of `timeAtPosition`, including its tolerance. Otherwise each reload would
  // shift the time.
  const at = Math.floor(placeOf(moments, past.labMs, Number.POSITIVE_INFINITY));
  const [fromMs, toMs] = [timeOf(moments, at, 0), moments[at + 1]?.atMs ?? store.liveMs()];
  return at + Math.max(0, past.labMs - fromMs) / Math.max(1, toMs - fromMs);
}

/** Shows the run at a timeline position as soon as its trace has been reduced. */
export function lookAt(app: App, place: number): void {
  const screen = screenOf(app);
  const { store } = screen;
  const end = effect(() => {
    if (store.now.value.run === null) return;
    queueMicrotask(() => {
      end();
      const { moments } = store.told.value.story;
      screen.goBack(timeOf(moments, Math.min(place, moments.length), store.liveMs()));
    });
  });
}
