import { effect } from '@preact/signals';
import { placeOf, timeOf } from '../../story/index.js';
import type { App } from '../app.js';
import { chapterOf, earlierRuns } from '../earlier-run.js';
import { screenOf } from '../screens.js';

/**
 * A moment of the past, by its place on the line of moments: a page that plays all of it again has the same line, and another clock. `run`: which of
 * the earlier runs, from 1; 0 for the one that is on.
 */
export type LookedAt = { readonly run: number; readonly place: number };

/** What is shown of an app; null: now. */
export function lookedAt(app: App): LookedAt | null {
  const screen = screenOf(app);
  const { store } = screen;
  const past = store.past.shown.peek();
  if (past === null) return null;
  const earlier = store.past.chapter.peek()?.status.run;
  const { moments } = store.told.peek().story;
  // `timeOf` has to find the same time by it, a breath after the moment, or each reload would move on.
  const at = Math.floor(placeOf(moments, past.labMs, Number.POSITIVE_INFINITY));
  const [fromMs, toMs] = [timeOf(moments, at, 0), moments[at + 1]?.atMs ?? store.liveMs()];
  return {
    run: earlierRuns(screen).findIndex(({ status }) => status.run === earlier) + 1,
    place: at + Math.max(0, past.labMs - fromMs) / Math.max(1, toMs - fromMs),
  };
}

/** Shows that moment, as soon as the screens have heard what has happened. */
export function lookAt(app: App, { run, place }: LookedAt): void {
  const screen = screenOf(app);
  const { store } = screen;
  const end = effect(() => {
    if (store.now.value.run === null) return;
    queueMicrotask(() => {
      end();
      const earlier = earlierRuns(screen)[run - 1];
      if (earlier !== undefined) screen.openChapter(chapterOf(screen, earlier));
      const { moments } = store.told.value.story;
      screen.goBack(timeOf(moments, Math.min(place, moments.length), store.liveMs()));
    });
  });
}
