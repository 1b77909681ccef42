import { decisionHeadline } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { quote } from '../cover/written.js';
import { quorumOf } from '../quorum.js';
import type { Screen } from '../screen.js';

/** Returns the current headline of a single-decree Paxos run and its explanation. */
export function sayDecision(screen: Screen): { readonly text: string; readonly why: string } {
  const { store } = screen;
  const { decisionStory: text, story } = runStrings.value;
  const headline = decisionHeadline(store.panels.value.story, quorumOf(screen), store.localNowMs());
  const { of, needed } = headline;
  const name = (node: string): string => isolated(screen.nameOf(node));
  switch (headline.kind) {
    case 'nothing':
      return { text: text.nothing, why: text.nothingWhy };
    case 'too-few':
      return { text: text.tooFew, why: story.tooFewWhy(headline.up, of, needed) };
    case 'asks': {
      const { node, ballot, promises, over } = headline;
      return {
        text: over === null ? text.asks(name(node)) : text.over(name(node), name(over)),
        why: text.asksWhy(promises, of, ballot),
      };
    }
    case 'proposes': {
      const { node, isBound, votes } = headline;
      const value = quote(headline.value);
      return isBound
        ? { text: text.bound(name(node), value), why: text.boundWhy(votes, of) }
        : { text: text.proposes(name(node), value), why: text.proposesWhy(votes, of, needed) };
    }
    case 'accepted':
      return {
        text: text.accepted(quote(headline.value)),
        why: text.acceptedWhy,
      };
    case 'chosen':
      return { text: text.chosen(quote(headline.value)), why: text.chosenWhy(headline.votes, of) };
    case 'crashed':
    case 'back': {
      const { kind, nodes, up, chosen } = headline;
      return {
        text: story[kind](nodes.map(name)),
        why: chosen === null ? story.upWhy(up, of, needed) : text.stays(quote(chosen)),
      };
    }
  }
}
