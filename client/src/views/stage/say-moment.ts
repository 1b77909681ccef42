import type { Moment } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { quote } from '../cover/written.js';
import type { Screen } from '../screen.js';
import { sayCut } from './say-cut.js';
import { sayTwoStories } from './say-two-stories.js';

/** Describes a timeline event in one sentence, in the same words as its headline. */
export function sayMoment(screen: Screen, moment: Moment): string {
  const { story: text, decisionStory, broadcastStory } = runStrings.value;
  const name = (node: string): string => isolated(screen.nameOf(node));
  switch (moment.kind) {
    case 'leads':
      return text.leads(name(moment.node));
    case 'crashed':
      return text.crashed(moment.nodes.map(name));
    case 'back':
      return text.back([name(moment.node)]);
    case 'cut':
      return sayCut(screen, moment.links)?.text ?? text.moments.connected;
    case 'decided':
      return text.decided(name(moment.word.author), quote(moment.word.text));
    case 'struck':
      return text.struck(name(moment.node), quote(moment.word.text));
    case 'two-stories':
      return sayTwoStories(screen, moment).text;
    case 'asks':
      return decisionStory.asks(name(moment.node));
    case 'proposes':
      return decisionStory[moment.isBound ? 'bound' : 'proposes'](name(moment.node), quote(moment.value));
    case 'chosen':
      return decisionStory.chosen(quote(moment.value));
    case 'said':
    case 'all-have':
      return broadcastStory.said(name(moment.node), quote(moment.text));
  }
}
