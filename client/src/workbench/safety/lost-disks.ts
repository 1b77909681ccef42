import type { Stores } from '../stores/index.js';

/** Returns the servers that had been restarted with an empty disk by the displayed time. */
export function listLostDisks({ viewStore }: Stores<'viewStore'>): readonly string[] {
  const all = viewStore.safety.value?.lostDisks ?? [];
  const past = viewStore.past.shown.value;
  if (past === null) return all;
  const { events } = viewStore.timelineView.value.narration;
  return all.filter((node) => {
    const first = events.find(
      (event) => event.kind === 'restarted' && event.isDiskLost && event.node === node,
    );
    // A loss that is not on the timeline happened before this page's trace begins.
    return first === undefined || first.seenMs <= past.localMs;
  });
}
