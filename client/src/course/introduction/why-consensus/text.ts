import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** Which messages are delayed: those of one client, or each client's message to its near or far replica. */
export type Delays = 'clientA' | 'clientB' | 'near' | 'far';
type Writes = NamedFacts<'left' | 'right' | 'tea' | 'soup'>;

export const text = defineText('whyConsensusLesson', {
  title: 'Why consensus?',
  summary: 'Two clients, two copies of one value, and the problem that the rest of the course solves.',
  source: 'Fischer, Lynch and Paterson (1985); Raft paper, section 2',
  keyTerms: {
    replicas: ['Replica'],
    consensus: ['Consensus', 'Agreement, validity and termination'],
    silence: ['FLP impossibility'],
    conclusion: ['ZooKeeper, etcd, Consul and CockroachDB'],
  },
  steps: {
    replicas: ({ left, right, pizza }: NamedFacts<'left' | 'right' | 'pizza'>) => ({
      headline: 'Two servers keep copies of one value, in case one of them fails.',
      body: `${left} and ${right} are [replicas](replica): servers that each store today’s lunch order. A client, such as an app, sends every write to both. A write replaces the old value, so both now hold ${pizza}.`,
    }),
    predict: ({ left, right, tea, soup }: Writes) => ({
      headline: 'Two clients write at once, and two messages are delayed.',
      body: `Client A writes ${tea}, and client B writes ${soup}. On a network, some messages take longer than others. The two dashed ones will arrive next.`,
      question: 'When every message has arrived, what do the replicas hold?',
      choices: {
        tea: {
          label: `${left}: ${tea}, ${right}: ${tea}`,
          reply: `That would need ${tea} to arrive last at both. Nothing here gives them a common order.`,
        },
        kept: {
          label: `${left}: ${tea}, ${right}: ${soup}`,
          reply: 'Those arrived first. A late write still replaces the value.',
        },
        swapped: {
          label: `${left}: ${soup}, ${right}: ${tea}`,
          reply: 'Each replica ends with the write that reached it last.',
        },
        soup: {
          label: `${left}: ${soup}, ${right}: ${soup}`,
          reply: `Receiving the same writes is not enough. At ${right}, ${tea} arrives last.`,
        },
      },
    }),
    diverged: ({ left, right, tea, soup }: Writes) => ({
      headline: 'The same writes arrive in different orders, so the copies disagree.',
      body: `No server failed, and no message was lost. Yet lunch is ${soup} if you ask ${left}, and ${tea} if you ask ${right}. Waiting will not repair it. Imagine that this were the owner of a concert seat.`,
    }),
    explore: () => ({
      headline: 'You are the network. Which messages do you delay?',
      body: 'Repeat the two writes with other delays. When do the replicas end up equal? On a real network, nobody gets to choose.',
    }),
    consensus: ({ leader }: NamedFacts<'leader'>) => ({
      headline: 'With consensus, the replicas decide together which write is next.',
      body: `Start again with a third replica, ${leader}, which proposes the order. [Consensus](consensus) requires three things. [Agreement](agreement): no two replicas decide differently. [Validity](validity): they decide on a write that someone sent. [Termination](termination): every replica that keeps running eventually decides.`,
    }),
    silence: ({ leader, crashed, slow }: NamedFacts<'leader' | 'crashed' | 'slow'>) => ({
      headline: `${crashed} has crashed and ${slow} is only slow. To ${leader}, they look the same.`,
      body: 'That makes consensus hard. The [FLP theorem](flp) says: if delays have no limit and even one replica may crash, no protocol without randomness can guarantee all three properties. Some unlucky run never decides.',
    }),
    conclusion: ({ slow }: NamedFacts<'slow'>) => ({
      headline: 'Real systems, such as etcd and ZooKeeper, wait only for a majority.',
      body: `${slow}’s reply makes a [majority](majority): two of three. FLP still holds: agreement and validity are guaranteed, but termination only while a majority communicates promptly. This protocol is Raft, used by etcd, Consul and CockroachDB. ZooKeeper uses ZAB.`,
    }),
  },
  experiment: () => ({
    label: 'Delayed messages',
    formatValue: (delays: Delays) =>
      ({
        clientA: 'Client A’s',
        clientB: 'Client B’s',
        near: 'To the near replica',
        far: 'To the far replica',
      })[delays],
    describe: ({ left, right }: ExperimentResult & NamedFacts<'left' | 'right'>) =>
      left === right
        ? { summary: `both ${left}`, headline: `Both receive ${left} last. They agree, but only by luck.` }
        : {
            summary: `${left} and ${right}`,
            headline: `The orders differ: one ends with ${left}, the other with ${right}.`,
          },
  }),
  figure: {
    client: (letter: string) => `Client ${letter}`,
    replica: 'replica',
    differs: 'disagrees',
    write: (value: string) => `write ${value}`,
    order: 'order',
    reply: 'reply',
    noReply: (name: string) => `${name}: no reply`,
  },
});
