import { findChoiceIndex, type PollTemplates } from './poll-template.js';

/**
 * How long to wait after a sender restarts before concluding that it will not resend its broadcast, in ms.
 */
const restartWaitMs = 4_000;
/** How long to wait for a crashed sender to restart, in ms. Its tab may have been closed. */
const senderGoneWaitMs = 30_000;

/** Poll templates for broadcast protocols. */
export const broadcastPollTemplates = {
  /**
   * Asks the class whether a node will deliver a broadcast. Offered when the sender has crashed, none of its
   * messages is in flight, and some node has not delivered the broadcast.
   */
  'will-deliver': {
    offer: ({ narration, quorum, sendersInFlight }) => {
      const [name, last] = [...narration.broadcasts].at(-1) ?? [];
      if (name === undefined || last === undefined) return null;
      const { origin, text, deliveredBy } = last;
      const isUp = (node: string): boolean => narration.members.get(node)?.isUp === true;
      const [node] = quorum.voters.filter((voter) => isUp(voter) && !deliveredBy.has(voter));
      if (node === undefined || isUp(origin) || sendersInFlight.has(origin)) return null;
      return { about: [origin, text, node, name], choices: ['yes', 'no', 'if-restarted'] };
    },
    answer: (
      { about: [origin = '', , node = '', name = ''], choices },
      { narration, protocol, watchedMs },
    ) => {
      const broadcast = narration.broadcasts.get(name);
      const sender = narration.members.get(origin);
      if (broadcast === undefined || sender === undefined) return null;
      const isBack = sender.isUp && sender.incarnation > broadcast.incarnation;
      if (broadcast.deliveredBy.has(node)) return findChoiceIndex(choices, isBack ? 'if-restarted' : 'yes');
      if (protocol.isNeverRelayed !== true) return null;
      return watchedMs >= (isBack ? restartWaitMs : senderGoneWaitMs) ? findChoiceIndex(choices, 'no') : null;
    },
  },
} satisfies PollTemplates;
