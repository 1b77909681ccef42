import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const labels = defineText('logRepairLabels', {
  append: (commands: string, index: number, term: number) =>
    `Append ${commands || 'nothing'} after entry ${index} (t${term})`,
  missing: (index: number) => `rejected: no entry ${index}`,
  otherTerm: (index: number, term: number) => `rejected: entry ${index} is t${term}`,
  accepted: 'accepted',
  state: (commands: string) => `state: ${commands || 'empty'}`,
});

export const text = defineText('logRepairLesson', {
  title: 'Repairing a follower’s log',
  summary: 'The consistency check in AppendEntries, and how logs that have diverged become equal again.',
  source: 'Raft paper, section 5.3',
  keyTerms: {
    predict: ['Consistency check'],
    conclusion: ['Log Matching'],
  },
  steps: {
    isolated: ({ first, tea }: NamedFacts<'first' | 'tea'>) => ({
      headline: `${first} appends ${tea}, but cannot replicate it.`,
      body: `Both links of the [leader](leader) are cut, so this [entry](logEntry) is in one log only. In this lesson, a node’s state is the list of commands that it has applied. Next, ${first} crashes.`,
    }),
    diverged: ({ first, second, soup, rice }: NamedFacts<'first' | 'second' | 'soup' | 'rice'>) => ({
      headline: `${second} takes over, and the logs diverge.`,
      body: `${second} is elected and [commits](commit) ${soup} and ${rice}. Next, ${second} crashes. ${first} restarts with the log from its disk, but with an empty state, because it has yet to learn which entries are committed.`,
    }),
    predict: ({ first, third }: NamedFacts<'first' | 'third'>) => ({
      headline: `The next leader, ${third}, checks ${first} from its own last entry.`,
      body: 'Time now runs downwards. Every [AppendEntries](appendEntries) names the index and term of the preceding entry. A follower without that entry rejects it, and the leader backs up by one entry. This is the consistency check.',
      question: `${third} backs up one entry per rejection. How often does ${first} reject?`,
      choices: {
        none: {
          label: '0',
          reply: 'Even the current leader’s messages must pass the check, and a log cannot have gaps.',
        },
        one: { label: '1', reply: 'Having some entry at index 2 is not enough. Its term must match too.' },
        two: { label: '2', reply: 'Index 3 is missing, and index 2 has a different term.' },
      },
    }),
    repaired: ({ first, third, tea }: NamedFacts<'first' | 'third' | 'tea'>) => ({
      headline: `${third} backs up until the logs match, and overwrites the rest.`,
      body: `The check passes at index 1. ${first} deletes ${tea} and stores the leader’s entries. That is safe: ${tea} was never committed, so no node applied it and its client got no confirmation.`,
    }),
    explore: ({ first }: NamedFacts<'first'>) => ({
      headline: 'What if followers ignored the preceding entry’s term?',
      body: `Switch the check off and repeat the repair. ${first} still refuses to leave a gap, but accepts any entry as the preceding one. Compare the two nodes’ states.`,
    }),
    conclusion: ({ second }: NamedFacts<'second'>) => ({
      headline: 'The check makes logs equal. Applying them gives equal state.',
      body: `If two logs have an entry with the same index and term, they are identical up to it. This is Log Matching. Every [state machine](stateMachine), including ${second}’s after its restart, applies the same commands in the same order.`,
    }),
  },
  experiment: ([first, , third]: readonly string[]) => ({
    label: 'Consistency check',
    describe: ({ isViolation }: ExperimentResult) =>
      isViolation
        ? {
            summary: 'states differ',
            headline: `${first} applies the wrong entry 2, and its state differs from ${third}’s.`,
          }
        : {
            summary: 'states equal',
            headline: `${first} replaces entry 2, and reaches the same state as ${third}.`,
          },
  }),
});
