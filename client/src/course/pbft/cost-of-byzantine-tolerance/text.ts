import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import type { Costs } from './message-counts.js';

export const text = defineText('costOfByzantineToleranceLesson', {
  title: 'The cost of Byzantine tolerance',
  summary:
    'Crash faults and Byzantine faults: an attack on Raft, and the message complexity of Raft and PBFT.',
  source: 'Raft paper, section 2; PBFT paper (Castro and Liskov, 1999), section 4.2',
  keyTerms: {
    violated: ['Crash and Byzantine faults'],
    conclusion: ['Message complexity'],
  },
  steps: {
    raft: ({ leader, pizza, raft }: NamedFacts<'leader' | 'pizza', 'raft'>) => ({
      headline: `Raft’s leader commits ${pizza} with only ${raft} messages.`,
      body: `The [leader](leader) sends each [follower](follower) one message and receives one back. Heartbeats and the client’s messages are not counted. So why use PBFT? Next, ${leader} becomes [Byzantine](byzantine).`,
    }),
    predict: ({ leader, victim, tea }: NamedFacts<'leader' | 'victim' | 'tea'>) => ({
      headline: `${leader} is Byzantine, and sends ${victim} a different entry #2.`,
      body: `Two followers will receive ${tea}. ${victim} will receive a no-op, an [entry](logEntry) without a command, with the same index and [term](term). Otherwise, ${leader} follows the protocol.`,
      question: `${leader} otherwise follows Raft. How many followers apply their #2?`,
      choices: {
        none: {
          label: '0',
          reply: 'Nobody notices the conflict, because followers never compare their entries.',
        },
        majority: {
          label: '2',
          reply: `${victim} needs no votes from the others. The consistency check passes, and the leader announces that index 2 is committed.`,
        },
        all: { label: '3', reply: 'Raft assumes that entries with the same index and term are identical.' },
      },
    }),
    violated: ({ victim, tea }: NamedFacts<'victim' | 'tea'>) => ({
      headline: `Raft breaks: ${victim} applies a no-op where the others apply ${tea}.`,
      body: '[Agreement](agreement) is violated, although three of the four nodes are [correct](correctNode). Raft tolerates crash faults, but not Byzantine ones. Its followers never check the leader’s entries with each other.',
    }),
    pbft: ({ pizza, pbft }: NamedFacts<'pizza', 'pbft'>) => ({
      headline: `PBFT’s replicas check with each other, which takes ${pbft} messages.`,
      body: `The same four nodes, all correct again, now order ${pizza} with PBFT. Two phases send votes to every [replica](replica). Those votes keep an [equivocating](equivocation) primary from violating agreement.`,
    }),
    explore: () => ({
      headline: 'How does the cost grow with the cluster?',
      body: 'Double the cluster from four nodes to eight, and compare the counts. A new cluster commits one command with each protocol, and the diagram shows PBFT’s messages.',
    }),
    conclusion: ({ raft, pbft }: Costs) => ({
      headline: 'Byzantine tolerance costs more messages and more nodes.',
      body: `Raft’s ${raft} messages grow linearly with the cluster, and PBFT’s ${pbft} grow quadratically. PBFT also authenticates every message. It needs 3f + 1 nodes for f Byzantine faults, where Raft needs 2f + 1 for f crashes.`,
    }),
  },
  experiment: () => ({
    label: 'Cluster size',
    formatValue: (size: number) => `${size} nodes`,
    describe: ({ size, raft, pbft }: ExperimentResult & Costs & { readonly size: number }) => ({
      summary: `Raft ${raft}, PBFT ${pbft}`,
      headline: `Among ${size} nodes, Raft sends ${raft} messages and PBFT sends ${pbft}.`,
    }),
  }),
  figure: {
    leader: 'leader',
    follower: 'follower',
    acknowledge: 'acknowledge',
    total: (protocol: string, count: number) => `${protocol}: ${count} messages between the nodes`,
    messages: (size: number) => `messages, ${size} nodes`,
    nodes: (faults: number) => ({
      raft: `nodes for ${faults} crashes`,
      pbft: `nodes for ${faults} Byzantine faults`,
    }),
  },
});
