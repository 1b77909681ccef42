import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export type BroadcastFacts = NamedFacts<
  'id' | 'message' | 'otherMessage' | 'sender' | 'node' | 'other',
  'index' | 'incarnation'
> & {
  /** The receivers that delivered the message before the sender crashed. */
  readonly reached: readonly string[];
  readonly missed: readonly string[];
};

const crashGoals = {
  broadcast: ({ sender }: BroadcastFacts) => ({
    body: `${sender} broadcasts a value. Each copy waits until its receiver lets it through.`,
    solo: 'Broadcast a value. Each copy waits until you let it through.',
    turns: {
      sender: 'Broadcast a value. Each copy waits until its receiver lets it through.',
    },
    hint: 'Press one of the values at the bottom.',
  }),
  deliver: () => ({
    body: 'Agree on just one receiver, who lets their copy through.',
    solo: 'Let just one copy through.',
    hint: 'A crash or a cut link loses a copy. If none is waiting, broadcast again.',
  }),
  crash: ({ sender, message }: BroadcastFacts) => ({
    body: `Now crash ${sender}, before ${message} has reached everyone.`,
    turns: {
      sender: `Close your tab or press Crash, before ${message} has reached everyone.`,
    },
    hint: `Select ${sender} in the picture to crash it.`,
  }),
};

const crashRemarks = {
  tooEarly: ({ sender }: BroadcastFacts) =>
    `${sender} crashed, and its waiting copies went with it. Broadcast again.`,
  receiverDown: ({ node, sender }: BroadcastFacts) => `${node} is down, but the sender is ${sender}.`,
};

const tooLate = {
  summary: 'No copy is left waiting',
  explain: (): string =>
    'Every copy was let through, so a crash can no longer interrupt the broadcast. In the new run, leave at least one waiting.',
};

export const text = defineText('broadcastLab', {
  title: 'Get the message through',
  summary: 'Crash the sender and cut links to find out what each kind of broadcast guarantees.',
  conclusion:
    '[Best-effort broadcast](bestEffortBroadcast) depends on the sender. [Reliable broadcast](reliableBroadcast) survives the sender’s crash, and [gossip](gossip) probably does. Only [atomic broadcast](atomicBroadcast) also gives every node the same order, and it needs a majority.',
  sendTo: (name: string) => `Send to ${name}`,
  receive: 'Let my copy through',
  bestEffort: {
    title: 'Best-effort broadcast',
    goal: 'Crash the sender in the middle of a broadcast.',
    question: 'A best-effort sender crashes halfway. What does a node that got no copy deliver?',
    choices: {
      relayed: {
        label: 'The message, from a node that has it',
        reply: 'In best-effort broadcast, only the sender sends.',
      },
      network: {
        label: 'The message, because the network retries',
        reply: 'Retransmission is the sender’s job, and the sender is down.',
      },
      never: { label: 'Nothing', reply: 'They do not even know that there was a message.' },
    },
    goals: crashGoals,
    remarks: crashRemarks,
    verdicts: {
      tooLate,
      partial: {
        summary: 'Only some nodes delivered',
        explain: ({ reached, message, sender, missed }: BroadcastFacts) =>
          `${reached.join(', ')} delivered ${message}, but ${sender} crashed before sending it to ${missed.join(', ')}. [Best-effort broadcast](bestEffortBroadcast) does not guarantee [agreement](agreement).`,
      },
    },
  },
  reliable: {
    title: 'Reliable broadcast',
    goal: 'Try the same crash against reliable broadcast.',
    question: 'One node has delivered the message when the sender crashes. What happens next?',
    choices: {
      relayed: {
        label: 'That node passes it on',
        reply: 'It relays the message once it suspects the sender.',
      },
      undone: {
        label: 'That node undoes its delivery',
        reply: 'A delivery is final, so the others have to deliver too.',
      },
      waits: {
        label: 'The others wait for the sender',
        reply: 'The sender may never return, so the protocol cannot depend on it.',
      },
    },
    goals: {
      ...crashGoals,
      watch: ({ sender, message, missed }: BroadcastFacts) => ({
        body: `Leave ${sender} down. Does ${message} still reach ${missed.join(', ')}?`,
        hint: 'Keep every other node running and connected. If a link was cut, restart the sender and crash it again.',
      }),
    },
    remarks: {
      ...crashRemarks,
      returned: ({ sender }: BroadcastFacts) =>
        `${sender} is back, so nobody has a reason to relay. Crash it again.`,
    },
    verdicts: {
      tooLate,
      relayed: {
        summary: 'A receiver relayed the message',
        explain: ({ node, message, sender }: BroadcastFacts) =>
          `${node} got ${message} from another receiver, and not from ${sender}. [Reliable broadcast](reliableBroadcast) guarantees [agreement](agreement): if one correct node delivers, every correct node does.`,
      },
    },
  },
  gossip: {
    title: 'Gossip',
    goal: 'Try the same crash against gossip.',
    question: 'Does gossip reach every running node after the sender’s crash?',
    choices: {
      always: {
        label: 'Always, in a cluster of any size',
        reply: 'If there are more peers than the fan-out, every random choice can miss the same node.',
      },
      probably: {
        label: 'Probably, but with no guarantee',
        reply: 'A larger fan-out makes a miss less likely, and costs more messages.',
      },
      detected: {
        label: 'Only if a node detects the crash',
        reply: 'Gossip forwards every new message, whether or not the sender has crashed.',
      },
    },
    goals: crashGoals,
    remarks: crashRemarks,
    verdicts: {
      tooLate,
      spread: {
        summary: 'Gossip does not need the sender',
        explain: ({ message, sender }: BroadcastFacts) =>
          `Every node that gets ${message} forwards it once, to a few random peers: the [fan-out](fanOut). No copy is held now, so the logs show how far it gets without ${sender}.`,
      },
    },
  },
  order: {
    title: 'Different orders',
    goal: 'Make two nodes deliver two messages in different orders.',
    question:
      'Under reliable broadcast, what decides the order in which a node delivers two senders’ messages?',
    choices: {
      clock: {
        label: 'Which was sent first',
        reply: 'A node cannot know that an earlier message is still on its way.',
      },
      vote: {
        label: 'A vote among the nodes',
        reply: 'The nodes agree on the set of messages, but not on their order.',
      },
      arrival: { label: 'Which arrives first at that node', reply: 'That can differ from node to node.' },
    },
    goals: {
      invert: () => ({
        body: 'Make two nodes [deliver](deliver) two different values in opposite orders.',
        hint: 'A sender delivers its own message at once. Cut one node’s links, broadcast a different value on each side, and restore the links.',
      }),
    },
    remarks: {
      same: (): string => 'The orders match so far. Could a cut link delay one of the messages?',
    },
    verdicts: {
      different: {
        summary: 'The orders differed',
        explain: ({ node, message, otherMessage, other }: BroadcastFacts) =>
          `${node} delivered ${message} before ${otherMessage}, and ${other} did the opposite. [Reliable broadcast](reliableBroadcast) has no [total order](totalOrder), so replicas can end up in different states.`,
      },
    },
  },
  atomic: {
    title: 'Atomic broadcast',
    goal: 'Try to get different orders under atomic broadcast.',
    question: 'A sender broadcasts while its links are cut. When does it deliver its own message?',
    choices: {
      atOnce: { label: 'At once', reply: 'It cannot know yet which messages come before its own.' },
      waits: {
        label: 'Only after it reconnects',
        reply: 'A majority has to agree on the message’s position first.',
      },
      timeout: {
        label: 'After a timeout',
        reply: 'A timeout reveals nothing about what the others have delivered.',
      },
    },
    goals: {
      isolate: () => ({
        body: 'Raft now carries the messages. Cut one node’s links, and submit a value there.',
        hint: 'Press Cut my links, and then a value.',
      }),
      other: ({ sender }: BroadcastFacts) => ({
        body: `${sender}’s value has to wait. Now submit a different value at another node.`,
        hint: 'That node needs links to a majority.',
      }),
      heal: ({ sender }: BroadcastFacts) => ({
        body: `Restore ${sender}’s links, and compare the logs.`,
        turns: {
          sender: 'Restore your links, and compare the logs.',
        },
        hint: `If ${sender}’s value does not appear, submit it there again.`,
      }),
    },
    verdicts: {
      same: {
        summary: 'The sender had to wait its turn',
        explain: ({ sender, message, index }: BroadcastFacts) =>
          `${sender} delivered its own ${message} only once a [majority](majority) had agreed on position ${index}. That is how [atomic broadcast](atomicBroadcast) gives every node the same order.`,
      },
    },
  },
});
