import {
  doesEventStillDescribeCluster,
  findLeaders,
  findNodesStillAffectedByEvent,
} from '../narration/current-state.js';
import { areSameLinks } from '../narration/cuts.js';
import type { Narration } from '../narration/narration-state.js';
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

/**
 * Events seen up to this many ms after a user joined still count as earlier events, because reports take time
 * to arrive.
 */
const maxReportDelayMs = 3_000;

/**
 * Summarises what happened before a user joined the run at `joinedMs`, on this tab's clock. Returns the
 * latest relevant event about each of leadership, faults and outcomes, oldest first. Returns an empty list if
 * there is only one such event, because the screen already shows it.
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
      ? { ...event, nodes: findNodesStillAffectedByEvent(narration, event)?.nodes ?? [] }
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
      return doesEventStillDescribeCluster(narration, findLeaders(narration), event);
  }
}
