import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('electionRestrictionLesson', {
  title: 'The election restriction',
  summary: 'What RequestVote carries, and what happens to a candidate with an outdated log.',
  source: 'Raft paper, section 5.4.1',
  keyTerms: {
    refused: ['RequestVote’s fields', 'Election restriction'],
  },
  steps: {
    missing: ({ leader, behind, tea }: NamedFacts<'leader' | 'behind' | 'tea'>) => ({
      headline: `The entry ${tea} is committed, but ${behind} does not have it.`,
      body: `The [leader](leader), ${leader}, created ${tea} and stored it on a [majority](majority) in the same term, so that [entry](logEntry) is [committed](commit). The link to ${behind} is cut. Next, ${leader} crashes.`,
    }),
    predict: ({
      leader,
      behind,
      successor,
      term,
      tea,
    }: NamedFacts<'leader' | 'behind' | 'successor' | 'tea', 'term'>) => ({
      headline: `${behind} times out first and asks for votes.`,
      body: `${behind} is the only [candidate](candidate) in [term](term) ${term}, and needs one more vote. If this election fails, either node may start the next one.`,
      question: `Who can become the next leader while ${leader} is down?`,
      choices: {
        term: {
          label: `Only ${behind}`,
          reply: 'A higher term is not enough. A voter also compares the two logs.',
        },
        lastTerm: {
          label: 'Either of them',
          reply: 'If the last terms are equal, the longer log is more up to date.',
        },
        shorter: {
          label: `Only ${successor}`,
          reply: `The last terms are equal, so the length decides. That protects ${tea}.`,
        },
        voted: {
          label: 'Neither of them',
          reply: 'This election fails, but each term brings new votes, and two of three are a majority.',
        },
      },
    }),
    refused: ({ behind, successor }: NamedFacts<'behind' | 'successor'>) => ({
      headline: `${successor} refuses, because ${behind}’s log is behind.`,
      body: 'RequestVote carries the index and term of the candidate’s last entry. A voter refuses if its own last entry has a higher term, or the same term and a higher index. This is the [election restriction](electionRestriction).',
    }),
    explore: ({ behind, tea }: NamedFacts<'behind' | 'tea'>) => ({
      headline: 'What if voters did not compare logs?',
      body: `Switch the rule off and repeat the election. If ${behind} wins, a client sends it a new command. Watch what happens to ${tea}.`,
    }),
    conclusion: ({ successor, behind, tea }: NamedFacts<'successor' | 'behind' | 'tea'>) => ({
      headline: `With the rule, ${successor} wins and sends ${tea} to ${behind}.`,
      body: `A majority stored ${tea} during the entry’s own term, and leaders need a majority’s votes. Some voter is in both and compares logs, so later leaders have ${tea}, like every committed entry. This is Leader Completeness.`,
    }),
  },
  experiment: ([, , behind]: readonly string[]) => ({
    label: 'Election restriction',
    describe: ({ isViolation, tea }: { readonly isViolation: boolean; readonly tea: string }) =>
      isViolation
        ? {
            summary: 'committed entry lost',
            headline: `${behind} wins and overwrites ${tea}, which was committed.`,
          }
        : { summary: 'vote refused', headline: `${behind} is refused, and ${tea} is safe.` },
  }),
});
