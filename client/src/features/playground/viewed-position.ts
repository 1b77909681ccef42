import { effect } from '@preact/signals';
import { getOrCreateScreen } from '../../app/screens.js';
import { convertTimelinePositionToTime, convertTimeToTimelinePosition } from '../../model/narration/index.js';
import type { App } from '../../screens/app.js';

/**
 * Returns the displayed time as a fractional index into the timeline's events, or null while the view is
 * live. Unlike a clock time, this index stays valid when the run is replayed.
 */
export function getViewedTimelinePosition(app: App): number | null {
  const { store } = getOrCreateScreen(app);
  const past = store.past.shown.peek();
  if (past === null) return null;
  const { events: timelineEvents } = store.timelineView.peek().narration;
  // This must be the exact inverse of `convertTimelinePositionToTime`, including its tolerance. Otherwise each reload would
  // shift the time.
  const at = Math.floor(
    convertTimeToTimelinePosition(timelineEvents, past.clusterMs, Number.POSITIVE_INFINITY),
  );
  const [fromMs, toMs] = [
    convertTimelinePositionToTime(timelineEvents, at, 0),
    timelineEvents[at + 1]?.atMs ?? store.liveMs(),
  ];
  return at + Math.max(0, past.clusterMs - fromMs) / Math.max(1, toMs - fromMs);
}

/**
 * Shows the run at `position`, a fractional index into the timeline's events, as soon as the run's view state
 * is available.
 */
export function showTimelinePosition(app: App, position: number): void {
  const screen = getOrCreateScreen(app);
  const { store } = screen;
  const end = effect(() => {
    if (store.now.value.run === null) return;
    queueMicrotask(() => {
      end();
      const { events: timelineEvents } = store.timelineView.value.narration;
      screen.showTime(
        convertTimelinePositionToTime(
          timelineEvents,
          Math.min(position, timelineEvents.length),
          store.liveMs(),
        ),
      );
    });
  });
}
