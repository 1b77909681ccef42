import { defineText } from '../../../ui/text/language.js';

/** Two nodes, of which the first broadcasts `pizza` and the second `tea`. */
export type Senders = { first: string; second: string; pizza: string; tea: string };
/** The order in which each sender delivered the messages in each run. */
type Orders = {
  [Name in `${'reliable' | 'atomic'}At${'First' | 'Second'}`]: readonly string[];
};

export const text = defineText('atomicBroadcastLesson', {
  title: 'Atomic broadcast',
  summary: 'Two senders at once: delivery order, total order, and delivery by all nodes or none.',
  source: 'Cachin, Guerraoui and Rodrigues (2011), section 6.1',
  keyTerms: {
    different: ['Different delivery orders'],
    same: ['Atomic broadcast', 'Total order'],
    conclusion: ['All-or-none delivery'],
  },
  steps: {
    replicas: () => ({
      body: 'Suppose that every node stores one value, and overwrites it with each message that it [delivers](deliver). These replicas should end up equal. The nodes use [reliable broadcast](reliableBroadcast), so none of them misses a message that the others deliver.',
    }),
    predict: ({ first, second, pizza, tea }: Senders) => ({
      body: `${first} will broadcast ${pizza} and, at almost the same moment, ${second} will broadcast ${tea}. A node delivers a message as soon as it has it. Some copies take longer than others, but none is lost and no node crashes.`,
      question: 'What can you say about the order of delivery?',
      choices: {
        sent: {
          label: 'It is always the order of sending.',
          reply: 'A receiver cannot know that an earlier message is still on its way.',
        },
        different: {
          label: 'It can differ from node to node.',
          reply: 'Each node delivers in its own order of arrival.',
        },
        same: {
          label: 'Either can be first, but all nodes always agree.',
          reply: 'Reliable broadcast guarantees the same messages, but not the same order.',
        },
      },
    }),
    different: ({ first, second, pizza, tea }: Senders) => ({
      headline: 'The delivery orders differ.',
      body: `Every node delivered both messages, so reliable broadcast kept its guarantee. But ${first} delivered ${tea} last, and ${second} delivered ${pizza} last. Their replicas now hold different values.`,
    }),
    leader: ({ first, second, leader }: Senders & { leader: string }) => ({
      body: `[Atomic broadcast](atomicBroadcast) is reliable broadcast with [total order](totalOrder). In this new run, Raft implements it (each node shows its [term](term), Raft’s election number). A sender passes its message to the [leader](leader), ${leader}, which appends it to a log. Nodes deliver in log order. ${first} and ${second} will broadcast again.`,
    }),
    same: (facts: Orders & { first: string; second: string; leader: string }) => ({
      headline: 'All delivered in the same order.',
      body: `All five nodes delivered in the order that ${facts.leader} chose, so their replicas are equal. It took longer, because no node delivers a message until a [majority](majority) has stored it, not even its sender.`,
      table: [
        ['Order at', 'Reliable', 'Atomic'],
        [facts.first, facts.reliableAtFirst.join(', '), facts.atomicAtFirst.join(', ')],
        [facts.second, facts.reliableAtSecond.join(', '), facts.atomicAtSecond.join(', ')],
      ],
    }),
    crash: ({ first, leader, kimbap }: { first: string; leader: string; kimbap: string }) => ({
      headline: `No node has delivered “${kimbap}”.`,
      body: `Atomic broadcast also delivers to all [correct nodes](correctNode) or to none. ${first} has broadcast ${kimbap}, which so far is only in ${leader}’s log. No node has delivered it. At this moment, ${first} crashes.`,
    }),
    conclusion: ({ kimbap }: { kimbap: string }) => ({
      body: `All four running nodes delivered ${kimbap} as their third message. Had it not reached the leader, none would have. With atomic broadcast, all correct nodes deliver the same messages in the same order. Agreeing on that order is equivalent to consensus, the subject of the next lessons.`,
    }),
  },
});
