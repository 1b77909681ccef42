import { effect } from '@preact/signals';
import {
  convertTimelinePositionToTime,
  convertTimeToTimelinePosition,
} from '../../cluster/state/timeline/timeline-position.js';
import type { Stores } from '../../workbench/stores/index.js';
import type { ViewStore } from '../../workbench/stores/view-store.js';

/**
 * Returns the displayed time as a fractional index into the timeline's events, or null while the view is
 * live. Unlike a clock time, this index stays valid when the run is replayed.
 */
export function getViewedTimelinePosition(viewStore: ViewStore): number | null {
  const past = viewStore.past.shown.peek();
  if (past === null) return null;
  const { events: timelineEvents } = viewStore.timelineView.peek().narration;
  // This must be the exact inverse of `convertTimelinePositionToTime`, including its tolerance. Otherwise each reload would
  // shift the time.
  const at = Math.floor(
    convertTimeToTimelinePosition(timelineEvents, past.clusterMs, Number.POSITIVE_INFINITY),
  );
  const [fromMs, toMs] = [
    convertTimelinePositionToTime(timelineEvents, at, 0),
    timelineEvents[at + 1]?.atMs ?? viewStore.liveMs(),
  ];
  return at + Math.max(0, past.clusterMs - fromMs) / Math.max(1, toMs - fromMs);
}

/**
 * Shows the run at `position`, a fractional index into the timeline's events, as soon as the run's view state
 * is available.
 */
export function showTimelinePosition(
  { viewStore, timeline }: Stores<'viewStore' | 'timeline'>,
  position: number,
): void {
  const end = effect(() => {
    if (viewStore.now.value.run === null) return;
    queueMicrotask(() => {
      end();
      const { events: timelineEvents } = viewStore.timelineView.value.narration;
      timeline.showTime(
        convertTimelinePositionToTime(
          timelineEvents,
          Math.min(position, timelineEvents.length),
          viewStore.liveMs(),
        ),
      );
    });
  });
}
