import { type CutLinks, partingOf } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { quorumOf } from '../quorum.js';
import type { Screen } from '../screen.js';

/**
 * Returns a headline that describes how the cut links divide the voters, with its explanation. Returns null
 * if no link is cut.
 */
export function sayCut(
  screen: Screen,
  links: CutLinks,
): { readonly text: string; readonly why: string } | null {
  const text = runStrings.value.story.cut;
  const { voters } = quorumOf(screen);
  const name = (node: string): string => isolated(screen.nameOf(node));
  const parting = partingOf(links, voters);
  switch (parting.kind) {
    case 'none':
      return null;
    case 'away':
      return { text: text.away(parting.nodes.map(name)), why: text.awayWhy };
    case 'parts':
      return { text: text.parts(parting.count), why: text.partsWhy };
    case 'link': {
      const ends = [name(parting.from), name(parting.to)] as const;
      return parting.isBoth
        ? { text: text.link(...ends), why: text.linkWhy }
        : { text: text.oneWay(...ends), why: text.oneWayWhy(...ends) };
    }
    case 'links':
      return { text: text.links, why: text.linksWhy };
  }
}

/** Returns a label of two or three words for a set of cut links. */
export function cutText(screen: Screen, links: CutLinks): string {
  const text = runStrings.value.story.moments;
  const parting = partingOf(links, quorumOf(screen).voters);
  switch (parting.kind) {
    case 'none':
      return text.connected;
    case 'away':
      return text.away(parting.nodes.map((node) => screen.nameOf(node)));
    case 'parts':
      return text.parts(parting.count);
    case 'link':
      return text.link(screen.nameOf(parting.from), screen.nameOf(parting.to), parting.isBoth);
    case 'links':
      return text.links;
  }
}
