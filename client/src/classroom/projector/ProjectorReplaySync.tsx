import { computed, effect, untracked } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { convertTimelinePositionToTime } from '../../cluster/state/timeline/timeline-position.js';
import type { Stores } from '../../workbench/stores/index.js';
import { useStores } from '../../workbench/stores/index.js';
import { getRoomInfo } from '../../workbench/stores/room.js';

/**
 * While this page is a projector view, makes it show the same earlier time or replay that the host is
 * viewing. Renders nothing.
 */
export function ProjectorReplaySync() {
  const stores = useStores();
  useEffect(() => mirrorHostReplays(stores), [stores.viewStore]);
  return null;
}

/**
 * Makes this projector view show the earlier time that the host or a co-host is viewing in another tab.
 * Returns a function that stops following.
 */
export function mirrorHostReplays({
  room,
  viewStore,
  roster,
}: Stores<'room' | 'viewStore' | 'roster'>): () => void {
  const { self } = roster;
  const replayed = computed(() => {
    const request = getRoomInfo(room)?.projectorReplay ?? null;
    if (request === null || request.by === self?.id) return null;
    const view = viewStore.now.value;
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
      if (request === null) return viewStore.past.show(null);
      const { events: timelineEvents } = viewStore.timelineView.peek().narration;
      const time = (position: number): number =>
        convertTimelinePositionToTime(timelineEvents, position, viewStore.liveMs());
      viewStore.past.replay(time(request.from), time(request.to), request.durationMs);
    });
  });
}
