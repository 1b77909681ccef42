import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export type BroadcastFacts = NamedFacts<'pizza' | 'tea' | 'sender' | 'otherSender'> & {
  /** The nodes to which the sender addressed a copy. */
  readonly targets: readonly string[];
  /** The receivers that delivered the message before the sender crashed. */
  readonly reached: readonly string[];
  readonly missed: readonly string[];
};

const crashSteps = {
  broadcast: ({ sender, tea }: BroadcastFacts) => ({
    body: `${sender} broadcasts ${tea}. Each copy waits until its receiver lets it through.`,
    turns: { broadcast: `You are the sender. Broadcast ${tea}.` },
  }),
  crash: ({ sender, tea }: BroadcastFacts) => ({
    body: `${sender} has to crash when some receivers, but not all, have [delivered](deliver) ${tea}.`,
    turns: {
      receive: `Agree on who lets their copy through before ${sender} crashes: some, but not all.`,
      crash: `Close your tab when some receivers, but not all, have [delivered](deliver) ${tea}.`,
    },
    hint: `Let exactly one copy through. Then close ${sender}’s tab, and leave it closed.`,
  }),
  watch: ({ sender, tea, missed }: BroadcastFacts) => ({
    body: `${sender} has crashed, and its unsent copies are lost. Watch whether ${tea} still reaches ${missed.join(', ')}.`,
  }),
};

const mistimed = {
  tooEarly: {
    summary: 'The sender crashed too early',
    explain: ({ tea }: BroadcastFacts) =>
      `No running node has delivered ${tea}, so they all agree. Let a copy through before the sender crashes.`,
  },
  tooLate: {
    summary: 'Every copy got through',
    explain: ({ tea }: BroadcastFacts) =>
      `Every running node has delivered ${tea}, so a crash changes nothing. The sender has to crash while a copy is still waiting.`,
  },
};

const deliver = () => ({
  body: 'Both messages have been broadcast. Compare what each node delivers.',
  turns: { reconnect: 'Compare what each node has delivered, then restore your links.' },
  hint: 'The round ends when every node has delivered both. If a sender has crashed, restart the round.',
});

export const text = defineText('broadcastLab', {
  title: 'Get the message through',
  summary: 'Crash the sender and cut links to find out what each kind of broadcast guarantees.',
  conclusion:
    '[Best-effort broadcast](bestEffortBroadcast) depends on the sender. [Reliable broadcast](reliableBroadcast) survives the sender’s crash, and [gossip](gossip) probably does. Only [atomic broadcast](atomicBroadcast) also gives every node the same order, and it needs a majority.',
  receive: 'Let my copy through',
  bestEffort: {
    title: 'Best-effort broadcast',
    goal: 'Close the sender’s tab after only some of its copies have got through.',
    question: 'The sender crashes after sending only some copies. What do the other nodes deliver?',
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
    steps: crashSteps,
    verdicts: {
      ...mistimed,
      partial: {
        summary: 'Only some nodes delivered',
        explain: ({ reached, tea, missed }: BroadcastFacts) =>
          `${reached.join(', ')} delivered ${tea}, and ${missed.join(', ')} did not. [Best-effort broadcast](bestEffortBroadcast) reaches every node only if the sender stays up. It does not guarantee [agreement](agreement).`,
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
    steps: {
      ...crashSteps,
      detect: ({ sender }: BroadcastFacts) => ({
        body: `The [failure detectors](failureDetector) have yet to suspect ${sender}. Keep that tab closed.`,
      }),
    },
    verdicts: {
      ...mistimed,
      relayed: {
        summary: 'A receiver relayed the message',
        explain: ({ reached, sender, tea }: BroadcastFacts) =>
          `${reached.join(', ')} suspected that ${sender} had crashed, and relayed ${tea}. [Reliable broadcast](reliableBroadcast) guarantees [agreement](agreement): if one correct node delivers a message, all correct nodes do.`,
      },
      returned: {
        summary: 'The sender came back too soon',
        explain: ({ sender }: BroadcastFacts) =>
          `${sender} was back before any [failure detector](failureDetector) suspected it. Keep the sender’s tab closed until the result appears.`,
      },
    },
  },
  gossip: {
    title: 'Gossip',
    goal: 'Try the same crash against gossip, where each node forwards to a few random peers.',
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
    steps: crashSteps,
    verdicts: {
      ...mistimed,
      spread: {
        summary: 'Gossip reached every node',
        explain: ({ tea, targets }: BroadcastFacts) =>
          `Each receiver forwarded ${tea} once, to at most ${targets.length} random peers. That number is the [fan-out](fanOut). [Gossip](gossip) needs no failure detector, but in a larger cluster it can miss a node by chance.`,
      },
      missed: {
        summary: 'Gossip missed a node by chance',
        explain: ({ tea, targets, missed }: BroadcastFacts) =>
          `Each receiver forwarded ${tea} once, to ${targets.length} random peers, and none chose ${missed.join(', ')}. [Gossip](gossip) is probabilistic. Real systems use a larger [fan-out](fanOut), and repair gaps later.`,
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
    steps: {
      broadcast: ({ sender, pizza, otherSender, tea }: BroadcastFacts) => ({
        body: `${sender} broadcasts ${pizza}, and ${otherSender} ${tea}. Can a cut link make the orders differ?`,
        turns: {
          [`broadcast ${sender}`]: `You broadcast ${pizza}, and ${otherSender} ${tea}. First plan whose links to cut.`,
          broadcast: `You broadcast ${tea}, and ${sender} ${pizza}. First plan whose links to cut.`,
        },
        hint: `A sender delivers its own message at once. Cut ${sender}’s links before either message is sent.`,
      }),
      deliver,
    },
    verdicts: {
      different: {
        summary: 'The orders differed',
        explain: ({ pizza, tea }: BroadcastFacts) =>
          `Some nodes delivered ${pizza} first, and others ${tea}. [Reliable broadcast](reliableBroadcast) has no [total order](totalOrder), so replicas that apply these messages can end up in different states.`,
      },
      same: {
        summary: 'The orders happened to match',
        explain: (): string =>
          'The same message arrived first at every node. Keep the first message from reaching the other sender until both have broadcast.',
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
    steps: {
      cut: ({ sender, otherSender }: BroadcastFacts) => ({
        body: `Raft now carries the messages. First, separate the senders, ${sender} and ${otherSender}.`,
        turns: {
          [`cut ${sender}`]: `Raft now carries the messages. Separate yourself from ${otherSender}, the other sender.`,
        },
        hint: `Cut ${sender}’s links.`,
      }),
      broadcast: ({ sender, pizza, otherSender, tea }: BroadcastFacts) => ({
        body: `Now ${sender} broadcasts ${pizza}, and ${otherSender} broadcasts ${tea}.`,
        turns: { [`broadcast ${sender}`]: `Broadcast ${pizza}.`, broadcast: `Broadcast ${tea}.` },
      }),
      deliver,
    },
    verdicts: {
      same: {
        summary: 'One order on every node',
        explain: (): string =>
          '[Atomic broadcast](atomicBroadcast) delivers a message only once a [majority](majority) has agreed on its position. That gives a [total order](totalOrder). The price is that a partitioned node has to wait.',
      },
      different: {
        summary: 'The orders differed',
        explain: (): string =>
          'Crashes and cut links cannot cause this. Some node did not follow the protocol, and Raft does not tolerate [Byzantine nodes](byzantine).',
      },
    },
  },
});
