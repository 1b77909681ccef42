import { broadcastHeadline } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { quote } from '../cover/written.js';
import type { Screen } from '../screen.js';

/**
 * Delay after the sender's crash before the headline explains what follows, in ms. A scenario pauses for its
 * poll within this time.
 */
const explanationDelayMs = 3_000;

/** Returns the current headline of a broadcast run and its explanation. */
export function sayBroadcast(screen: Screen): { readonly text: string; readonly why: string } {
  const { store } = screen;
  const { broadcastStory: text, story } = runStrings.value;
  const { protocol } = screen.app.status.value;
  const view = store.panels.value;
  const spreading = { protocol, underWay: view.flights };
  const headline = broadcastHeadline(view.story, spreading, store.localNowMs());
  const name = (node: string): string => isolated(screen.nameOf(node));
  switch (headline.kind) {
    case 'nothing':
      return { text: text.nothing, why: text.nothingWhy };
    case 'crashed':
    case 'back':
      return { text: story[headline.kind](headline.nodes.map(name)), why: text.upWhy(headline.up) };
  }
  const { has, of } = headline;
  const [by, said] = [name(headline.origin), quote(headline.text)];
  const crash = view.story.moments.findLast(({ kind }) => kind === 'crashed');
  const mayExplain = store.localNowMs() - (crash?.seenMs ?? 0) >= explanationDelayMs;
  const leftBehindWhy = mayExplain ? (text.leftBehindWhy[protocol ?? ''] ?? '') : '';
  switch (headline.kind) {
    case 'spreads':
      return headline.isGone
        ? { text: text.leftBehind(by, said, has, of), why: leftBehindWhy }
        : { text: text.spreads(said, has, of), why: text.spreadsWhy[protocol ?? '']?.(by) ?? '' };
    case 'all-have':
      return { text: text.allHave(said), why: text.allHaveWhy(by, of) };
    case 'half-way':
      return { text: text.halfWay(by, said, has, of - has), why: mayExplain ? text.halfWayWhy : '' };
  }
}
