import type { TraceEvent } from './events.js';

/** The types of event that a cluster keeps emitting while it exchanges nothing but heartbeats. */
const routineTypes: ReadonlySet<TraceEvent['type'] | undefined> = new Set([
  'timerFired',
  'sent',
  'arrived',
  'delivered',
  'lost',
  'faultApplied',
  'state',
  'keyframe',
] as const);

/** Number of events that are kept at each end of a quiet period. Four nodes in slow motion emit 720 a minute. */
export const quietMarginEvents = 2_000;

/**
 * Removes and returns the middle of the quiet period with which a list of events ends, so that the list grows with
 * a cluster's activity and not with time. In a quiet period, every event is of a routine type. Its start stays to show
 * the end of the previous activity, and its end to show what leads to the next. `index` is where the removal began.
 */
export function trimQuietPeriod<Item>(
  items: Item[],
  getEvent: (item: Item) => TraceEvent | undefined,
): { readonly index: number; readonly removed: readonly Item[] } {
  const index =
    items.findLastIndex((item) => !routineTypes.has(getEvent(item)?.type)) + 1 + quietMarginEvents;
  const surplus = items.length - quietMarginEvents - index;
  // Remove in large batches, because each removal moves the rest of the list.
  return { index, removed: surplus < quietMarginEvents ? [] : items.splice(index, surplus) };
}
