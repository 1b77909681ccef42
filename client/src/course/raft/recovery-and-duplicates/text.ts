import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const labels = defineText('recoveryAndDuplicatesLabels', {
  log: 'log',
  vote: (term: number, name: string) => `term ${term}, vote ${name}`,
  memory: (contents: string) => `memory: ${contents}`,
  lost: 'lost',
  pizzas: (count: number): string => (count === 1 ? '1 pizza' : `${count} pizzas`),
  reads: (vote: string) => `restart: reads log, ${vote}`,
  copy: (message: string) => `${message} (copy)`,
  stores: (index: number) => `stores entry ${index}`,
  alreadyStored: 'already stored',
  executed: (serial: string) => `executes ${serial}`,
  skipped: (serial: string) => `${serial} already executed`,
  repeated: (serial: string) => `executes ${serial} again`,
});

export const text = defineText('recoveryAndDuplicatesLesson', {
  title: 'Recovery and duplicates',
  summary: 'Persistent state after a restart, duplicated messages, a client’s retry, and deduplication.',
  source: 'Extended Raft paper, Figure 2 and sections 5.5 and 8',
  keyTerms: {
    disk: ['Persistent state'],
    recovered: ['Duplicate messages'],
    skipped: ['Deduplication'],
  },
  steps: {
    disk: ({ follower }: NamedFacts<'follower'>) => ({
      headline: 'Term, vote and log are on disk. The pizza count is in memory.',
      body: `Each command orders one more pizza. A node writes its [persistent state](persistentState) to disk before it responds. Its [state machine](stateMachine) and [commit index](commitIndex) are only in memory. Next, ${follower} crashes.`,
    }),
    missed: ({ follower }: NamedFacts<'follower'>) => ({
      headline: `${follower} loses its memory and misses an order, but its disk survives.`,
      body: `The others [commit](commit) order #2. The saved vote keeps ${follower} from voting for anyone else in this [term](term). Next, ${follower} restarts, on a faulty link that delivers every message twice.`,
    }),
    recovered: ({ leader, follower }: NamedFacts<'leader' | 'follower'>) => ({
      headline: `${follower} recovers from its disk. A duplicated message changes nothing.`,
      body: `${follower} reapplies the entries that ${leader} reports as committed. The copy names an index and term that it already has. Raft’s messages are [idempotent](idempotent): a repeated RequestVote gains no extra vote. Next, ${leader} crashes.`,
    }),
    predict: ({ leader, follower }: NamedFacts<'leader' | 'follower'>) => ({
      headline: `${leader} crashes before confirming order #2, so the client will retry it.`,
      body: `The client cannot know whether its order was committed. Once ${follower} is elected, the client sends the same command, with the same [session](clientSession) and serial number.`,
      question: `${follower} commits a retry of #2. What does the client get in total?`,
      choices: {
        sameCommand: {
          label: '1 pizza and an OK',
          reply: 'Orders #1 and #2 have different serial numbers, and both are committed. Both count.',
        },
        ignored: {
          label: '2 pizzas and an error',
          reply: 'The count is right. But order #2 succeeded, and the client still needs its result.',
        },
        twice: {
          label: '3 pizzas and an OK',
          reply: 'That would happen if the retry had a new serial number.',
        },
        skipped: {
          label: '2 pizzas and an OK',
          reply: 'The retry is not executed. It gets the result of the first attempt.',
        },
      },
    }),
    skipped: ({ follower }: NamedFacts<'follower'>) => ({
      headline: 'The retry enters the log, but the state machines skip it.',
      body: `Each state machine records the serial numbers that it has executed for a client, with their results. ${follower} finds #2 there and returns the saved result. This is deduplication.`,
    }),
    explore: () => ({
      headline: 'What if state machines ignored serial numbers?',
      body: 'Switch deduplication off and let the client retry. It has ordered two pizzas. Count how many it gets.',
    }),
    conclusion: ({ leader }: NamedFacts<'leader'>) => ({
      headline: `${leader} restarts, replays the log, and skips the same entry.`,
      body: 'The serial numbers are in the log, so deduplication survives crashes and changes of leader. Retries make a command take effect at least once, and deduplication at most once. Together, that is exactly once.',
    }),
  },
  experiment: () => ({
    label: 'Deduplication',
    describe: ({ isViolation }: ExperimentResult) =>
      isViolation
        ? { summary: 'executed twice', headline: 'Order #2 is executed twice: three pizzas for two orders.' }
        : { summary: 'executed once', headline: 'The retry is skipped: two pizzas for two orders.' },
  }),
});
