import type { Prompt } from '../../../activities/quiz/quiz.js';
import { defineText } from '../../../ui/text/language.js';
import type { DeliverySituation, Message, RelaySituation } from './situation.js';

const describe = ({ origin, sequence, value }: Message): string =>
  `${origin}’s message ${sequence} (“${value}”)`;
const list = (messages: readonly Message[]): string => messages.map(describe).join(', ') || 'nothing';

function describeArrival({ message, relayedBy }: DeliverySituation | RelaySituation): string {
  return `${describe(message)} arrives${relayedBy === null ? '' : `, relayed by ${relayedBy}`}.`;
}

function askDelivery(facts: DeliverySituation): Prompt {
  const { message, delivered, heldBack, missingCauses } = facts;
  const causes = missingCauses.map(
    (cause) => `${message.origin} sent this after delivering ${describe(cause)}, which has not reached you.`,
  );
  return {
    message: describeArrival(facts),
    state: [`Delivered: ${list(delivered)}.`, `Held back: ${list(heldBack)}.`, ...causes],
    choices: { deliver: 'Deliver it now', hold: 'Hold it back', drop: 'Drop it' },
  };
}

function askRelay(facts: RelaySituation): Prompt {
  return {
    message: `${describeArrival(facts)} You deliver it. Do you relay it?`,
    state: [
      'This is the first copy that you have received.',
      `Your failure detector suspects ${facts.suspects.join(', ')}.`,
    ],
    choices: { yes: 'Relay it now', no: 'Don’t relay it now' },
  };
}

const book = 'Cachin, Guerraoui and Rodrigues (2011)';

export const text = defineText('broadcastQuiz', {
  task: 'You are one of five nodes that run lazy reliable broadcast with FIFO order. Answer as the protocol would.',
  glossaryTitle: 'What are delivering, relaying and FIFO order?',
  glossary: [
    'A node receives a message from the network, and delivers it by passing it to the application. In between, it may hold the message back.',
    'The node that broadcasts a message is its origin, and numbers its messages 1, 2, 3 and so on. To relay is to send another node’s message on.',
    'FIFO means first in, first out. The network itself can delay and reorder messages.',
  ],
  rules: {
    noDuplication: {
      statement: 'Deliver each message once. Its origin and number identify it.',
      source: `${book}, section 3.3, property RB2`,
    },
    relay: {
      statement: 'Relay a message only if you suspect its origin.',
      source: `${book}, section 3.3, algorithm 3.2`,
    },
    fifo: {
      statement: 'Deliver each origin’s messages in the order of their numbers.',
      source: `${book}, section 3.9, algorithm 3.12`,
    },
    causal: {
      statement: 'Do not wait for other origins’ messages. FIFO order is weaker than causal order.',
      source: `${book}, section 3.9`,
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
  },
});
