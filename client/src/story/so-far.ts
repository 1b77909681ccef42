import { areSame } from './cuts.js';
import { isSo, leadersOf, livesIn } from './headline.js';
import type { Moment } from './moments.js';
import type { Story } from './story.js';

/** The event kinds of each recap topic: leadership, faults and outcomes. */
const topics: readonly (readonly Moment['kind'][])[] = [
  ['leads', 'proposes'],
  ['crashed', 'cut', 'two-stories'],
  ['decided', 'chosen', 'said', 'all-have'],
];

/** Maximum delay with which an event from just before the user joined may be reported, in ms. */
const toldWithinMs = 3_000;

/**
 * Returns a recap for a user who joins mid-run: the latest relevant event of each topic, in chronological
 * order. Returns an empty list for a single event, which the headline already shows. Events after `joinedMs`
 * (on this tab's clock) are left out.
 */
export function soFar(story: Story, cameMs: number): readonly Moment[] {
  const before = story.moments.filter(({ seenMs }) => seenMs <= cameMs + toldWithinMs);
  const told = new Set(
    topics.map((kinds) =>
      before.findLast((moment) => kinds.includes(moment.kind) && stillCounts(story, moment)),
    ),
  );
  const inOrder = before.filter((moment) => told.has(moment));
  if (inOrder.length < 2) return [];
  // Some of the crashed nodes may have restarted since.
  return inOrder.map((moment) =>
    moment.kind === 'crashed' ? { ...moment, nodes: livesIn(story, moment)?.nodes ?? [] } : moment,
  );
}

function stillCounts(story: Story, moment: Moment): boolean {
  switch (moment.kind) {
    case 'cut':
      return moment.links.length > 0 && areSame(moment.links, story.cut);
    case 'proposes':
    case 'chosen':
    case 'said':
    case 'all-have':
      return true;
    default:
      return isSo(story, leadersOf(story), moment);
  }
}
