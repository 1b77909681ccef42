import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const labels = defineText('figure8Labels', {
  term: (term: number) => `term ${term}`,
  requestVote: (lastTerm: number) => `RequestVote, last: t${lastTerm}`,
  stored: (count: number, total: number) => `on ${count} of ${total}`,
  committed: (count: number, total: number) => `on ${count} of ${total}, committed`,
});

export const text = defineText('figure8Lesson', {
  title: 'Committing an old term’s entry',
  summary: 'Figure 8 of the Raft paper: when a leader may commit an entry from an earlier term.',
  source: 'Raft paper, section 5.4.2 and Figure 8, with three nodes instead of five',
  keyTerms: {
    overwritten: ['Commit rule'],
  },
  steps: {
    minority: ({ first, pizza }: NamedFacts<'first' | 'pizza'>) => ({
      headline: `${first} stores ${pizza}, but has not sent it yet.`,
      body: `The [entry](logEntry) records the [term](term) in which it was created. Next, ${first} crashes before the message leaves.`,
    }),
    rival: ({ first, voter, rival, tea, term }: NamedFacts<'first' | 'voter' | 'rival' | 'tea', 'term'>) => ({
      headline: `${first} crashes. ${rival} is elected and stores ${tea} at the same index.`,
      body: `${rival} wins term ${term} with ${voter}’s vote. Index 1 now has two different entries, each in one log. Next, ${rival} also crashes before sending, and ${first} restarts.`,
    }),
    predict: ({
      first,
      voter,
      rival,
      pizza,
      tea,
      term,
    }: NamedFacts<'first' | 'voter' | 'rival' | 'pizza' | 'tea', 'term'>) => ({
      headline: `${first} returns, is elected again, and copies ${pizza} to ${voter}.`,
      body: `${first} leads term ${term}, and a [majority](majority) stores ${pizza}. Next, ${first} crashes. ${rival} restarts and becomes a [candidate](candidate) in a higher term.`,
      question: `If ${first} crashes and ${rival} restarts, what ends up in ${voter}’s log?`,
      choices: {
        overwritten: {
          label: `Only ${tea}`,
          reply: 'The candidate’s last entry has the higher term, so it wins, and its log prevails.',
        },
        refused: {
          label: `Only ${pizza}`,
          reply: 'A voter does not know how many copies exist. It compares the terms of the last entries.',
        },
        appended: {
          label: `${pizza}, then ${tea}`,
          reply: 'An entry never moves to another index, and a leader never adopts a follower’s entries.',
        },
        moved: {
          label: `${tea}, then ${pizza}`,
          reply: 'A follower deletes a conflicting entry. Only a client’s retry could bring it back.',
        },
      },
    }),
    overwritten: ({ first, voter, rival, pizza }: NamedFacts<'first' | 'voter' | 'rival' | 'pizza'>) => ({
      headline: `${rival} wins and overwrites ${pizza}, although a majority stored it.`,
      body: `${rival}’s last entry had a higher term than ${voter}’s, which satisfies the [election restriction](electionRestriction). Given this risk, ${first} did not [commit](commit) ${pizza}: a leader commits by counting copies only for entries from its own term.`,
    }),
    explore: ({ first, pizza }: NamedFacts<'first' | 'pizza'>) => ({
      headline: 'What if a majority were enough to commit an old term’s entry?',
      body: `Switch the rule off, so that ${first} commits ${pizza} as soon as two nodes store it. The same crash and election follow.`,
    }),
    committed: ({ first, pizza, soup }: NamedFacts<'first' | 'pizza' | 'soup'>) => ({
      headline: `Another ending: ${first} commits ${soup} in its own term, and ${pizza} with it.`,
      body: `This run repeats the first three steps, but ${first} also replicates a new command. Committing that entry commits all earlier ones. Next, ${first} crashes as before.`,
    }),
    conclusion: ({ voter, rival, pizza }: NamedFacts<'voter' | 'rival' | 'pizza'>) => ({
      headline: `Now ${voter} has the newer last entry and refuses, so ${pizza} is safe.`,
      body: `${rival} cannot win with this log. A leader commits an old term’s entry only through a later entry from its own term. In practice, a new leader appends a [no-op](noOp) at once, instead of waiting for a command.`,
    }),
  },
  experiment: ([first, , rival]: readonly string[]) => ({
    label: 'Current-term commit rule',
    describe: ({ isViolation }: ExperimentResult) =>
      isViolation
        ? {
            summary: 'committed entry lost',
            headline: `${rival} overwrites an entry that ${first} had committed and applied.`,
          }
        : {
            summary: 'no committed entry lost',
            headline: `${rival} overwrites an entry that nobody had committed or applied.`,
          },
  }),
});
