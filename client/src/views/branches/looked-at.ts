import { effect } from '@preact/signals';
import { placeOf, timeOf } from '../../story/index.js';
import type { App } from '../app.js';
import { screenOf } from '../screens.js';

/** Returns the past moment that is shown, or null for the present. It is a position on the timeline, because a replay has the same timeline but another clock. */
export function lookedAt(app: App): number | null {
  const { store } = screenOf(app);
  const past = store.past.shown.peek();
  if (past === null) return null;
  const { moments } = store.told.peek().story;
  // `timeOf` has to find the same time by it, a breath after the moment, or each reload would move on.
  const at = Math.floor(placeOf(moments, past.labMs, Number.POSITIVE_INFINITY));
  const [fromMs, toMs] = [timeOf(moments, at, 0), moments[at + 1]?.atMs ?? store.liveMs()];
  return at + Math.max(0, past.labMs - fromMs) / Math.max(1, toMs - fromMs);
}

/** Shows that moment, as soon as the screens have heard what has happened. */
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
