import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** `first` and `second` are the senders. `top` is the third replica, and later the leader. */
type Facts = NamedFacts<'top' | 'first' | 'second' | 'pizza' | 'tea' | 'soup'>;
/** The order that the broadcast guarantees, and the sender whose link to the third replica is slow. */
type Choice = `${'fifo' | 'total'}-${'first' | 'second'}`;
type FinalValues = { readonly isViolation: boolean; readonly values: readonly string[] };

export const text = defineText('atomicBroadcastLesson', {
  title: 'Atomic broadcast',
  summary: 'Two senders at once: FIFO, causal and total order, and delivery by all correct nodes or none.',
  source: 'Cachin, Guerraoui and Rodrigues (2011), sections 3.9 and 6.1',
  keyTerms: {
    fifo: ['FIFO order'],
    different: ['Different delivery orders', 'Causal order'],
    same: ['Atomic broadcast', 'Total order'],
    conclusion: ['All-or-none delivery'],
  },
  steps: {
    fifo: ({ top }: Facts) => ({
      headline: 'FIFO order: one sender’s messages are delivered in sending order.',
      body: `[Reliable broadcast](reliableBroadcast) promises no order. For [FIFO order](fifoOrder), each sender numbers its messages. Message 2 arrives first here, so ${top} holds it back until the retransmitted message 1 fills the gap.`,
    }),
    predict: ({ top, first, second, pizza, tea }: Facts) => ({
      headline: `Now ${first} broadcasts ${pizza} while ${second} broadcasts ${tea}.`,
      body: 'This new run also has FIFO order. Each node is a replica of one value, which every [delivery](deliver) overwrites. Three copies are delayed, but all will arrive.',
      question: `Each delivery overwrites a node’s value. Who ends up with ${tea}?`,
      choices: {
        unchanged: {
          label: `${top} and ${second}`,
          reply: `They hold it now, but ${pizza} will overwrite it.`,
        },
        first: { label: `Only ${first}`, reply: `Only ${first} delivers ${tea} last.` },
        second: { label: `Only ${second}`, reply: 'A sender’s own message is overwritten like any other.' },
        all: {
          label: 'All three',
          reply: 'All deliver both messages, but nothing makes them use the same order.',
        },
      },
    }),
    different: () => ({
      headline: 'Same messages, different orders: the replicas diverge.',
      body: 'FIFO order never waits for another sender’s message. [Causal order](causalOrder) also waits for whatever the sender had delivered before sending. Even that would not help here, because neither sender had delivered the other’s message.',
    }),
    same: ({ top }: Facts) => ({
      headline: `With atomic broadcast, ${top} picks one order for all replicas.`,
      body: `[Atomic broadcast](atomicBroadcast) guarantees [total order](totalOrder), which is independent of FIFO and causal order. In this new run, a [leader](leader), ${top}, numbers the messages. No node delivers one until a [majority](majority) has stored it, not even its sender.`,
    }),
    explore: () => ({
      headline: 'What can a slow link change, with and without total order?',
      body: 'Choose the guarantee, and the sender whose link to the top replica is slow. Compare the three final values.',
    }),
    crash: ({ top, first, soup }: Facts) => ({
      headline: `${first} broadcasts ${soup}, which only ${top} has stored so far.`,
      body: `${soup} is third in the leader’s order, but no node has delivered it. Next, ${first} crashes.`,
    }),
    conclusion: ({ soup }: Facts) => ({
      headline: 'All correct replicas deliver the same messages in the same order.',
      body: `Both [correct nodes](correctNode) delivered ${soup}. Had it not reached the leader, neither would have. Keeping one order when even the leader can crash is equivalent to [consensus](consensus). This run used Raft, the subject of the next unit.`,
    }),
  },
  experiment: ([top, first, second]: readonly string[]) => ({
    label: 'Order and slow sender',
    formatValue: (choice: Choice) =>
      `${choice.startsWith('total') ? 'Total' : 'FIFO'}, ${choice.endsWith('first') ? first : second} slow`,
    describe: ({ isViolation, values }: FinalValues) => ({
      summary: values.join(', '),
      headline: isViolation
        ? `The replicas diverge: ${top} has ${values[0]}, ${first} ${values[1]} and ${second} ${values[2]}.`
        : `${values[0]} reaches the leader last, so every replica ends with it.`,
    }),
  }),
  figure: {
    holdsBack: (number: number) => `holds back #${number}`,
    delivers: (message: string) => `delivers ${message}`,
    slower: '(slower)',
    diverged: 'differs',
  },
});
