import { effect } from '@preact/signals';
import { timeAtPosition, timelinePositionAt } from '../../narration/index.js';
import type { App } from '../app.js';
import { screenOf } from '../screens.js';

/**
 * Returns the timeline position being displayed, or null while the view is live. It returns a position
 * instead of a time because a replayed run has the same timeline but a different clock.
 */
export function viewedTimelinePosition(app: App): number | null {
  const { store } = screenOf(app);
  const past = store.past.shown.peek();
  if (past === null) return null;
  const { events: timelineEvents } = store.timelineView.peek().narration;
  // This must be the exact inverse of `timeAtPosition`, including its tolerance. Otherwise each reload would
  // shift the time.
  const at = Math.floor(timelinePositionAt(timelineEvents, past.clusterMs, Number.POSITIVE_INFINITY));
  const [fromMs, toMs] = [
    timeAtPosition(timelineEvents, at, 0),
    timelineEvents[at + 1]?.atMs ?? store.liveMs(),
  ];
  return at + Math.max(0, past.clusterMs - fromMs) / Math.max(1, toMs - fromMs);
}

/** Shows the run at a timeline position as soon as its trace has been reduced. */
export function showTimelinePosition(app: App, position: number): void {
  const screen = screenOf(app);
  const { store } = screen;
  const end = effect(() => {
    if (store.now.value.run === null) return;
    queueMicrotask(() => {
      end();
      const { events: timelineEvents } = store.timelineView.value.narration;
      screen.showTime(
        timeAtPosition(timelineEvents, Math.min(position, timelineEvents.length), store.liveMs()),
      );
    });
  });
}
