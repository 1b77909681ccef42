import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

type Facts = NamedFacts<'oldLeader' | 'newLeader' | 'tea' | 'soup'>;

export const text = defineText('networkPartitionLesson', {
  title: 'Network partition',
  summary: 'Two leaders in different terms, a minority and a majority, and logs that conflict.',
  source: 'Raft paper, sections 5.1 and 5.3',
  keyTerms: {
    partition: ['Network partition'],
    overwritten: ['Overwritten entry'],
  },
  steps: {
    partition: ({ oldLeader }: Facts) => ({
      headline: `The network splits, and separates ${oldLeader} from its followers.`,
      body: 'In this [network partition](partition), no node has crashed, but no message crosses the line, not even a [heartbeat](heartbeat). Each side has one client.',
    }),
    minority: ({ oldLeader, tea }: Facts) => ({
      headline: `Client A writes ${tea}, but ${oldLeader} cannot copy it to anyone.`,
      body: `${oldLeader} is still a [leader](leader), and adds ${tea} to its log. One copy of three is not a [majority](majority), so the entry is not [committed](commit), and the client has to wait.`,
    }),
    twoLeaders: ({ oldLeader, newLeader, term }: NamedFacts<'oldLeader' | 'newLeader', 'term'>) => ({
      headline: `The other side elects ${newLeader}. Now there are two leaders.`,
      body: `Without heartbeats, ${newLeader} times out, and wins [term](term) ${term} with two votes of three. No message of that term reaches ${oldLeader}. Raft allows two leaders at once, provided that their terms differ.`,
    }),
    predict: ({ oldLeader, newLeader, tea, soup }: Facts) => ({
      headline: `Client B writes ${soup}, so the logs now differ at index 1.`,
      body: `${oldLeader} stored ${tea} first. ${newLeader} has now put ${soup} at the same position, and copied it to its follower. Next, the network heals.`,
      question: 'After the network heals, what do the logs hold at index 1?',
      choices: {
        older: {
          label: `All hold ${tea}`,
          reply: 'Being first does not count. The others reject messages from an older term.',
        },
        mixed: {
          label: `Some ${tea}, some ${soup}`,
          reply: 'An entry on disk is not final. A leader makes its followers’ logs match its own.',
        },
        neither: {
          label: 'All hold nothing',
          reply: `A conflict does not cancel both: ${soup} is committed, so it stays.`,
        },
        newer: {
          label: `All hold ${soup}`,
          reply: 'Where logs conflict, that of the leader with the higher term wins.',
        },
      },
    }),
    overwritten: ({ oldLeader, newLeader, tea, soup }: Facts) => ({
      headline: `The network heals. ${oldLeader} steps down, and ${soup} replaces ${tea}.`,
      body: `${newLeader}’s [AppendEntries](appendEntries) has a higher term, so ${oldLeader} becomes a follower, and deletes its conflicting entry. Raft never merges logs. That is safe: ${tea} was never committed, and client A never got an OK.`,
    }),
    explore: ({ tea, soup }: NamedFacts<'tea' | 'soup'>) => ({
      headline: 'Cut the network elsewhere. Which client gets an OK?',
      body: `Start again with empty logs. Each client stays on the side of the node above it. After the cut, client A writes ${tea}, and client B writes ${soup}.`,
    }),
    conclusion: ({ newLeader, tea }: Facts) => ({
      headline: `Client A retries with ${newLeader}, and ${tea} becomes a new entry.`,
      body: `Back in the healed network, only the client’s retry saves ${tea}. During a partition, only a side with a majority can commit. Writes on any other side wait instead of getting a false OK.`,
    }),
  },
  experiment: (names: readonly string[]) => ({
    label: 'Isolate',
    formatValue: (target: number | 'all') => (target === 'all' ? 'All three' : (names[target] ?? '')),
    describe: ({
      committed: [first, second],
    }: ExperimentResult & { readonly committed: readonly string[] }) => {
      if (first === undefined)
        return { summary: 'neither write', headline: 'No side has a majority, so both clients wait.' };
      return second === undefined
        ? {
            summary: `only ${first}`,
            headline: `Only ${first} is committed: its client is on the majority’s side.`,
          }
        : { summary: 'both writes', headline: 'Both clients are on the majority’s side, so both get an OK.' };
    },
  }),
  figure: {
    client: (letter: string) => `Client ${letter}`,
    unanswered: (command: string) => `${command}, no OK`,
  },
});
