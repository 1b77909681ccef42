import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('zabBroadcastLesson', {
  title: 'The broadcast phase',
  summary:
    'ZooKeeper’s tree of keys, leaders and epochs, and how proposals, ACKs and commits follow zxid order.',
  source: 'Zab paper (DSN 2011), section III, and section IV, phase 3',
  keyTerms: {
    write: ['Leader, epoch and zxid'],
    tree: ['Tree of znodes'],
    predict: ['Pipelining'],
    quorum: ['Broadcast: ACK and COMMIT'],
    conclusion: ['Primary order'],
  },
  figure: { applies: (command: string) => `applies ${command}` },
  steps: {
    write: ({ leader, pizza, epoch }: NamedFacts<'leader' | 'pizza', 'epoch'>) => ({
      headline: `${leader} proposes ${pizza}. Followers write it to disk, then send ACK.`,
      body: `ZooKeeper replicates each write, or transaction, with ZAB. ${leader}, the [leader](leader) of [epoch](epoch) ${epoch}, gives it a [zxid](zxid): the epoch and a counter. An acknowledgement (ACK) must hold even after a crash, so the disk comes first.`,
    }),
    tree: ({ pizza }: NamedFacts<'pizza'>) => ({
      headline: `After COMMIT, each node applies ${pizza} to its own tree.`,
      body: 'ZooKeeper’s data is a tree of keys, called [znodes](znode). Each node builds its copy from its [history](history). ZAB, the ZooKeeper Atomic Broadcast, keeps the copies equal by delivering transactions in the same order everywhere.',
    }),
    predict: ({
      leader,
      fast,
      slow,
      tea,
      soup,
    }: NamedFacts<'leader' | 'fast' | 'slow' | 'tea' | 'soup'>) => ({
      headline: `${leader} proposes ${tea} and ${soup}. The link to ${slow} is very slow.`,
      body: `${leader} proposed ${soup} without waiting for an ACK for ${tea}. This is [pipelining](pipelining).`,
      question: `What does ${leader} commit once ${fast}’s ACKs arrive?`,
      choices: {
        neither: {
          label: 'Neither',
          reply: 'If the leader needed every ACK, one slow follower would stop all writes.',
        },
        first: {
          label: `Only ${tea}`,
          reply: `${fast} has acknowledged ${soup} too, so it needs no further round trip.`,
        },
        both: {
          label: `${tea} and ${soup}`,
          reply: `The leader’s own copies count, so ${fast}’s ACKs are enough.`,
        },
      },
    }),
    quorum: ({ leader, fast, slow }: NamedFacts<'leader' | 'fast' | 'slow'>) => ({
      headline: `${leader} commits both. It needs ACKs from a quorum, not from all.`,
      body: `${leader} and ${fast} are two of three, a [quorum](quorum), so ${leader} [commits](commit) both transactions in zxid order. Unlike two-phase commit, ZAB does not wait for every follower’s ACK: ${slow} has received neither proposal.`,
    }),
    explore: () => ({
      headline: 'How many slow followers does it take to hold up a write?',
      body: 'This is a new cluster of five nodes. Choose how many links are slow, and see whether the client gets its OK.',
    }),
    fifo: ({ slow, tea, soup }: NamedFacts<'slow' | 'tea' | 'soup'>) => ({
      headline: `The messages to ${slow} arrive late, but in sending order.`,
      body: `ZAB relies on FIFO (first in, first out) channels, such as TCP, so ${soup} cannot overtake ${tea}. Raft needs no such channels: each AppendEntries names the preceding entry, and the follower checks that it has it.`,
    }),
    conclusion: () => ({
      headline: 'Every node follows the leader’s order, so the trees are equal.',
      body: 'A transaction may depend on the ones before it. ZAB therefore guarantees [primary order](primaryOrder): nodes deliver a prefix of each leader’s transactions, in its order, with earlier epochs first. The next two lessons change the leader.',
    }),
  },
  experiment: () => ({
    label: 'Slow followers',
    formatValue: (count: number) => `${count} of 4`,
    describe: ({
      isCommitted,
      copies,
    }: {
      readonly isViolation: boolean;
      readonly isCommitted: boolean;
      readonly copies: number;
    }) =>
      isCommitted
        ? { summary: 'committed', headline: `${copies} of 5 is a quorum, so the write is committed.` }
        : { summary: 'client waits', headline: `${copies} of 5 is not a quorum, so the client has to wait.` },
  }),
});
