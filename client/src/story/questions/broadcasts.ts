import { tellsAlone } from '../broadcast.js';
import { type Family, placeOf } from './question.js';

/**
 * How long to wait after a sender restarts before concluding that it will not resend its broadcast, in ms.
 */
const backMs = 4_000;
/** How long to wait for a crashed sender to restart, in ms. Its tab may have been closed. */
const goneMs = 30_000;

/** Poll templates for broadcast protocols. */
export const broadcasts = {
  /**
   * Offered when the sender has crashed, none of its messages is in flight, and some node has not delivered
   * the broadcast.
   */
  'will-hear': {
    offer: ({ story, quorum, underWay }) => {
      const [name, last] = [...story.broadcasts].at(-1) ?? [];
      if (name === undefined || last === undefined) return null;
      const { origin, text, at } = last;
      const isUp = (node: string): boolean => story.members.get(node)?.isUp === true;
      const [node] = quorum.voters.filter((voter) => isUp(voter) && !at.has(voter));
      if (node === undefined || isUp(origin) || underWay.has(origin)) return null;
      return { about: [origin, text, node, name], choices: ['yes', 'no', 'if-back'] };
    },
    answer: ({ about: [origin = '', , node = '', name = ''], choices }, { story, protocol, watchedMs }) => {
      const said = story.broadcasts.get(name);
      const sender = story.members.get(origin);
      if (said === undefined || sender === undefined) return null;
      const isBack = sender.isUp && sender.life > said.life;
      if (said.at.has(node)) return placeOf(choices, isBack ? 'if-back' : 'yes');
      if (!tellsAlone(protocol)) return null;
      return watchedMs >= (isBack ? backMs : goneMs) ? placeOf(choices, 'no') : null;
    },
  },
} satisfies Family;
