import { defineText } from '../../../ui/text/language.js';
import { joinNames } from '../../../ui/text/names.en.js';

/** The numbers of messages that PBFT's replicas exchanged for one command. */
export type PbftCost = {
  readonly prePrepares: number;
  readonly prepares: number;
  readonly commits: number;
  readonly total: number;
};
/** The node from which an equivocating leader withheld `tea`, and the nodes that received it. */
type Attack = { victim: string; others: readonly string[]; tea: string };

export const text = defineText('costOfByzantineToleranceLesson', {
  title: 'The cost of Byzantine tolerance',
  summary:
    'Crash faults and Byzantine faults: the same attack on Raft and PBFT, and their message complexity.',
  source: 'Raft paper, section 2; PBFT paper (Castro and Liskov, 1999), section 4.2',
  keyTerms: {
    violated: ['Crash and Byzantine faults'],
    conclusion: ['Message complexity'],
  },
  steps: {
    raft: ({ leader, pizza, raft }: { leader: string; pizza: string; raft: number }) => ({
      body: `These four nodes run Raft. Committing ${pizza} took ${raft} messages: one AppendEntries to each [follower](follower), and one reply from each. Heartbeats and client messages are not counted. Now the [leader](leader), ${leader}, will become [Byzantine](byzantine). The three followers stay [correct](correctNode).`,
    }),
    predictRaft: ({ leader, tea }: { leader: string; tea: string }) => ({
      body: `${leader} has appended ${tea} and is about to [equivocate](equivocation). Two followers will receive ${tea}. The third will receive a no-op, an [entry](logEntry) without a command, that has the same index and [term](term).`,
      question: 'What will the third follower do with the no-op?',
      choices: {
        diverge: {
          label: 'Apply it, and notice nothing wrong.',
          reply: 'Raft assumes that entries with the same index and term are identical.',
        },
        rejected: {
          label: 'Reject it in the log consistency check.',
          reply: 'That check compares only the index and term of the previous entry, and they match.',
        },
        repaired: {
          label: `Replace it with the majority’s ${tea}.`,
          reply:
            'Followers never compare their logs with each other. They take entries only from the leader.',
        },
      },
    }),
    violated: ({ victim, others, tea }: Attack) => ({
      body: `The followers applied different entries at the same index. [Agreement](agreement) is violated, although three of the four nodes are correct. Raft tolerates crash faults, but not Byzantine ones: its followers trust the leader, so one Byzantine node is enough to break it.`,
      table: [['Follower', 'Applied'], ...others.map((name) => [name, tea]), [victim, 'no-op']],
    }),
    pbft: ({
      primary,
      pizza,
      prePrepares,
      prepares,
      commits,
      total,
    }: PbftCost & { primary: string; pizza: string }) => ({
      body: `The same four nodes now run PBFT, whose [replicas](replica) check the [primary](primary) by sending their votes to each other. Committing ${pizza} took ${total} messages: ${prePrepares} PRE-PREPAREs, ${prepares} PREPAREs and ${commits} COMMITs. Next, the primary, ${primary}, will become Byzantine and try the same attack.`,
    }),
    survived: ({ victim, others, tea }: Attack) => ({
      body: `${joinNames(others)} executed ${tea}. ${victim} received a null request, which is PBFT’s no-op, but no other [backup](backup) voted for it. Without a [quorum](quorum), ${victim} does not execute it, and will catch up once two replicas report the commit. Agreement holds.`,
    }),
    predictCost: ({ pizza, four }: { pizza: string; four: number }) => ({
      body: `Tolerating two Byzantine nodes takes seven replicas. In this new run all seven are correct, and the primary is about to propose ${pizza}. With four replicas, that took ${four} messages.`,
      question: 'How many messages will it take with seven?',
      choices: {
        quorum: {
          label: 'About 40, in proportion to the size of a quorum.',
          reply: 'A replica waits only for a quorum, but it sends its votes to everyone.',
        },
        linear: {
          label: 'About 50, in proportion to the number of backups.',
          reply: 'Only the PRE-PREPAREs grow like that. The other two phases are all-to-all.',
        },
        quadratic: {
          label: 'About 80, in proportion to the pairs of replicas.',
          reply: 'In two of the three phases, the replicas send to all other replicas.',
        },
      },
    }),
    conclusion: ({ raft, four, seven }: { raft: number; four: number; seven: number }) => ({
      headline: 'PBFT’s cost grows quadratically.',
      body: `Seven replicas exchanged ${seven} messages. Raft’s cost per command grows linearly with the number of nodes, and PBFT’s grows quadratically. PBFT also authenticates every message, and needs 3f + 1 nodes where Raft needs 2f + 1. That is the price of trusting no single node.`,
      table: [
        ['', 'Raft', 'PBFT', 'PBFT'],
        ['Nodes', '4', '4', '7'],
        ['Messages', `${raft}`, `${four}`, `${seven}`],
      ],
    }),
  },
});
