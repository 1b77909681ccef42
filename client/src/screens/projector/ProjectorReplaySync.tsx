import { computed, effect, untracked } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { convertTimelinePositionToTime } from '../../model/narration/index.js';
import { type Screen, useScreen } from '../screen.js';

/**
 * While this page is a projector view, makes it show the same earlier time or replay that the host is
 * viewing. Renders nothing.
 */
export function ProjectorReplaySync() {
  const screen = useScreen();
  useEffect(() => mirrorHostReplays(screen), [screen]);
  return null;
}

/**
 * Makes this projector view show the earlier time that the host or a co-host is viewing in another tab.
 * Returns a function that stops following.
 */
export function mirrorHostReplays(screen: Screen): () => void {
  const { store, app, self } = screen;
  const replayed = computed(() => {
    const request = app.room.value?.projectorReplay ?? null;
    if (request === null || request.by === self?.id) return null;
    const view = store.now.value;
    // A newly opened projector view must first receive the timeline event that is to be shown.
    const last = view.run === request.run ? view.narration.events[Math.floor(request.to)] : undefined;
    return last === undefined ? null : { ...request, lastAtMs: last.atMs };
  });
  // Traces arrive node by node, so an earlier event may still be inserted and shift the timeline positions.
  const serial = computed(() => replayed.value && `${replayed.value.serial} ${replayed.value.lastAtMs}`);
  let shows = false;
  return effect(() => {
    if (serial.value === null && !shows) return;
    shows = serial.value !== null;
    untracked(() => {
      const request = replayed.value;
      if (request === null) return store.past.show(null);
      const { events: timelineEvents } = store.timelineView.peek().narration;
      const time = (position: number): number =>
        convertTimelinePositionToTime(timelineEvents, position, store.liveMs());
      store.past.replay(time(request.from), time(request.to), request.durationMs);
    });
  });
}
