import type { Prompt } from '../../../activities/quiz/quiz.js';
import { defineText } from '../../../ui/text/language.js';
import type {
  Arrival,
  DeliverySituation,
  GossipSituation,
  Message,
  OrderSituation,
  RelaySituation,
} from './situation.js';

const describe = ({ origin, sequence, value }: Message): string =>
  `${origin}’s message ${sequence} (“${value}”)`;
const list = (messages: readonly Message[]): string => messages.map(describe).join(', ') || 'nothing';

function describeArrival({ message, relayedBy }: Arrival): string {
  return `${describe(message)} arrives${relayedBy === null ? '' : `, relayed by ${relayedBy}`}.`;
}

const reliable = 'Protocol: lazy reliable broadcast with FIFO order.';

function askDelivery(facts: DeliverySituation): Prompt {
  const { message, delivered, heldBack, missingCauses } = facts;
  const causes = missingCauses.map(
    (cause) => `${message.origin} sent this after delivering ${describe(cause)}, which has not reached you.`,
  );
  return {
    message: describeArrival(facts),
    state: [reliable, `Delivered: ${list(delivered)}.`, `Held back: ${list(heldBack)}.`, ...causes],
    choices: { deliver: 'Deliver it now', hold: 'Hold it back', drop: 'Drop it' },
  };
}

function askRelay(facts: RelaySituation): Prompt {
  return {
    message: `${describeArrival(facts)} You deliver it. Do you relay it?`,
    state: [
      reliable,
      'This is the first copy that you have received.',
      `Your failure detector suspects ${facts.suspects.join(', ')}.`,
    ],
    choices: { yes: 'Relay it now', no: 'Don’t relay it now' },
  };
}

function askOrder({ own, other, sender, isSenderUp, log, commitIndex }: OrderSituation): Prompt {
  const order = log.map((value, i) => `#${i + 1}\u00a0“${value}”`).join(', ');
  return {
    message: `The leader reports that ${commitIndex === 0 ? 'nothing' : `everything up to #${commitIndex}`} is committed. What do you deliver now?`,
    state: [
      'Protocol: atomic broadcast.',
      `You broadcast “${own}”. Then ${sender} broadcast “${other}”${isSenderUp ? '' : ', and crashed'}.`,
      `Received from the leader, but not delivered: ${order}.`,
    ],
    choices: {
      none: 'Nothing yet',
      own: `Only “${own}”`,
      ownother: `“${own}”, then “${other}”`,
      otherown: `“${other}”, then “${own}”`,
    },
  };
}

function askGossip(facts: GossipSituation): Prompt {
  return {
    message: `${describeArrival(facts)} To whom do you send it now?`,
    state: [
      `Protocol: gossip with a fan-out of ${facts.fanOut} and no hop limit.`,
      `Earlier copies of this message: ${facts.earlierCopies}.`,
      'You suspect no node.',
    ],
    choices: { none: 'Nobody', some: `${facts.fanOut} random peers`, all: 'Every peer' },
  };
}

const book = 'Cachin, Guerraoui and Rodrigues (2011)';

export const text = defineText('broadcastQuiz', {
  task: 'You are one of five nodes. Answer as the protocol in each question would.',
  glossaryTitle: 'What are delivering, relaying and committing?',
  glossary: [
    'A node receives a message from the network, and delivers it by passing it to the application. In between, it may hold the message back.',
    'The node that broadcasts a message is its origin, and numbers its messages 1, 2, 3 and so on. To relay is to send another node’s message on.',
    'FIFO means first in, first out. The network itself can delay and reorder messages.',
    'In this atomic broadcast, a leader numbers all messages, and commits each one from its current term once a majority has stored it.',
  ],
  rules: {
    noDuplication: {
      statement: 'Deliver each message once. Its origin and number identify it.',
      source: `${book}, section 3.3, property RB2`,
    },
    relay: {
      statement:
        'In lazy reliable broadcast, keep each message, and relay it as soon as you suspect its origin, but not before.',
      source: `${book}, section 3.3, algorithm 3.2`,
    },
    fifo: {
      statement: 'Deliver each origin’s messages in the order of their numbers.',
      source: `${book}, section 3.9, algorithm 3.12`,
    },
    causal: {
      statement: 'FIFO order does not wait for other origins’ messages. It is weaker than causal order.',
      source: `${book}, section 3.9`,
    },
    totalOrder: {
      statement: 'For total order, deliver only committed messages, in the leader’s order.',
      source: `${book}, section 6.1; Raft paper, section 5.3`,
    },
    atomicity: {
      statement: 'Deliver a committed message even if its origin has crashed.',
      source: `${book}, section 6.1`,
    },
    gossip: {
      statement: 'In gossip without a hop limit, forward only the first copy, to a few random peers.',
      source: 'Kermarrec, Massoulié and Ganesh (2003)',
    },
  },
  questions: {
    duplicate: (facts: DeliverySituation) => ({
      ...askDelivery(facts),
      explanation: `You have already delivered this message. ${facts.relayedBy} relayed it because it suspects ${facts.message.origin}, and does not know that you have it.`,
    }),
    sameValue: (facts: DeliverySituation) => ({
      ...askDelivery(facts),
      explanation: `The content is the same, but the number is new, so it is not a duplicate. ${facts.message.origin} has broadcast “${facts.message.value}” twice.`,
    }),
    gap: (facts: DeliverySituation) => ({
      ...askDelivery(facts),
      explanation: `It has overtaken ${facts.message.origin}’s message ${facts.message.sequence - 1}, which you must deliver first. Other origins’ numbers do not count. Without FIFO order, you would deliver it now.`,
    }),
    gapRemains: (facts: DeliverySituation) => ({
      ...askDelivery(facts),
      explanation: `${facts.message.origin}’s message 1 is still missing. When it arrives, you deliver all three in order.`,
    }),
    fillsGap: (facts: DeliverySituation) => ({
      ...askDelivery(facts),
      explanation: `It is the next message from ${facts.message.origin}. Right after it, you also deliver the one that you held back.`,
    }),
    answerFirst: (facts: DeliverySituation) => ({
      ...askDelivery(facts),
      explanation: `It is the next message from ${facts.message.origin}, and FIFO order requires nothing else. Causal broadcast would hold it back, because it may be an answer to the message that you are missing.`,
    }),
    originTrusted: (facts: RelaySituation) => ({
      ...askRelay(facts),
      explanation: `You do not suspect ${facts.message.origin}, which sends the message to everyone itself. You keep it, and relay it if you ever suspect ${facts.message.origin}. The eager algorithm would relay it now.`,
    }),
    originSuspected: (facts: RelaySituation) => ({
      ...askRelay(facts),
      explanation: `${facts.message.origin} may have crashed before reaching everyone, and ${facts.relayedBy} could crash too. Unless you crash, every correct node must deliver what you have delivered.`,
    }),
    uncommitted: (facts: OrderSituation) => ({
      ...askOrder(facts),
      explanation:
        'Until the messages are committed, a new leader could order them differently. A delivery cannot be undone, so even your own message waits.',
    }),
    committed: (facts: OrderSituation) => ({
      ...askOrder(facts),
      explanation:
        'Your message was sent first, but reached the leader second. Total order means the same order at every node, which need not be the order of sending.',
    }),
    senderCrashed: (facts: OrderSituation) => ({
      ...askOrder(facts),
      explanation:
        'The leader has delivered both, in this order. All correct nodes deliver a message or none does (atomicity, also called agreement), even if its origin crashes.',
    }),
    firstCopy: (facts: GossipSituation) => ({
      ...askGossip(facts),
      explanation:
        'Gossip forwards a new message without waiting for a suspicion. Choosing only a few peers spreads the load, but a node that nobody picks is missed.',
    }),
    secondCopy: (facts: GossipSituation) => ({
      ...askGossip(facts),
      explanation:
        'You forwarded the first copy. Forwarding every duplicate too, without a limit on hops, would never end.',
    }),
  },
});
