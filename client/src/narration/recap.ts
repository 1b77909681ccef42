import { areSameLinks } from './cuts.js';
import { findLeaders, getCurrentNodeStatusChange, isEventCurrent } from './headline.js';
import type { Narration } from './narration.js';
import type { TimelineEvent } from './timeline-events.js';

/**
 * The kinds of timeline event that the summary for a late joiner covers, grouped into three topics:
 * leadership, faults and outcomes.
 */
const topics: readonly (readonly TimelineEvent['kind'][])[] = [
  ['elected', 'proposes'],
  ['crashed', 'cut', 'equivocation'],
  ['committed', 'chosen', 'broadcast', 'delivered-by-all'],
];

/** Maximum delay with which an event from just before the user joined may be reported, in ms. */
const maxReportDelayMs = 3_000;

/**
 * Returns a recap for a user who joins mid-run: the latest relevant event of each topic, in chronological
 * order. Returns an empty list for a single event, which the headline already shows. Events after `joinedMs`
 * (on this tab's clock) are left out.
 */
export function createRecapForLateJoiner(narration: Narration, joinedMs: number): readonly TimelineEvent[] {
  const before = narration.events.filter(({ seenMs }) => seenMs <= joinedMs + maxReportDelayMs);
  const selected = new Set(
    topics.map((kinds) =>
      before.findLast((event) => kinds.includes(event.kind) && isStillRelevant(narration, event)),
    ),
  );
  const inOrder = before.filter((event) => selected.has(event));
  if (inOrder.length < 2) return [];
  // Some of the crashed nodes may have restarted since.
  return inOrder.map((event) =>
    event.kind === 'crashed'
      ? { ...event, nodes: getCurrentNodeStatusChange(narration, event)?.nodes ?? [] }
      : event,
  );
}

function isStillRelevant(narration: Narration, event: TimelineEvent): boolean {
  switch (event.kind) {
    case 'cut':
      return event.links.length > 0 && areSameLinks(event.links, narration.cut);
    case 'proposes':
    case 'chosen':
    case 'broadcast':
    case 'delivered-by-all':
      return true;
    default:
      return isEventCurrent(narration, findLeaders(narration), event);
  }
}
