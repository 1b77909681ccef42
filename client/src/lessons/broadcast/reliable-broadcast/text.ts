import { defineText } from '../../../ui/text/language.js';

type Facts = { sender: string; one: string; other: string; tea: string };

export const text = defineText('reliableBroadcastLesson', {
  title: 'Reliable broadcast',
  summary:
    'The sender crashes halfway again, but now the nodes have a failure detector and must satisfy agreement.',
  source: 'Cachin, Guerraoui and Rodrigues (2011), section 3.3',
  keyTerms: {
    suspected: ['Suspecting the sender'],
    relayed: ['Reliable broadcast'],
  },
  steps: {
    agreement: ({ sender, tea }: Facts) => ({
      body: `[Reliable broadcast](reliableBroadcast) adds a guarantee called agreement: a message is [delivered](deliver) by all [correct nodes](correctNode) or by none of them, even if its sender crashes. Each node stores the messages that it receives, and runs a [failure detector](failureDetector). ${sender} will now broadcast ${tea}.`,
    }),
    halfway: ({ sender, one, other, tea }: Facts) => ({
      body: `As in best-effort broadcast, ${sender} sends a copy of ${tea} to each node. So far only those for ${one} and ${other} have been sent, and both have delivered it. At this moment, ${sender} crashes.`,
    }),
    suspected: ({ sender }: Facts) => ({
      body: `${sender}’s connections have closed and its [heartbeats](heartbeat) have stopped, so every other node suspects ${sender}. No node knows whether ${sender} will ever restart.`,
    }),
    predict: ({ sender, one, other, tea }: Facts) => ({
      body: `${one} and ${other} have passed ${tea} to their applications. The other running nodes do not know that it exists.`,
      question: 'How will the nodes satisfy agreement?',
      choices: {
        relayed: {
          label: `${one} and ${other} send ${tea} to the others.`,
          reply: 'Only they have the message, and their deliveries cannot be undone.',
        },
        discarded: {
          label: `${one} and ${other} undo their delivery of ${tea}.`,
          reply: 'A delivery cannot be undone, because the application may already have acted on it.',
        },
        restarted: {
          label: `They wait until ${sender} restarts and resends it.`,
          reply: 'Agreement must hold even if the sender never restarts.',
        },
      },
    }),
    relayed: ({ sender, one, other, tea }: Facts) => ({
      body: `A node that suspects a sender relays that sender’s messages. ${one} and ${other} relayed ${tea} in ${sender}’s place, and every running node has now delivered it. A node that receives several copies delivers only the first.`,
    }),
    conclusion: () => ({
      body: 'If one correct node delivers a message, all correct nodes do. This algorithm is called lazy reliable broadcast, because nodes relay only after the failure detector suspects the sender. A wrong suspicion costs extra messages, but never violates agreement.',
    }),
  },
});
