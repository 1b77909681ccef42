import type { ExperimentResult, NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('whyThreeFPlusOneLesson', {
  title: 'Why 3f + 1',
  summary: 'Quorum intersection, and colluding Byzantine nodes in clusters of different sizes.',
  source: 'PBFT paper (Castro and Liskov, 1999), sections 3 and 4.2',
  keyTerms: {
    overlap: ['Quorum intersection'],
    conclusion: ['3f + 1'],
  },
  steps: {
    overlap: ({ primary, partner }: NamedFacts<'primary' | 'partner' | 'pizza' | 'tea'>) => ({
      headline: 'Among four replicas, any two quorums share at least two.',
      body: `One [replica](replica) may stay silent, so a [quorum](quorum) is three of the four. Two quorums have six places, so at least two replicas are in both. Next, ${primary} and ${partner} become [Byzantine](byzantine) and [collude](collusion).`,
    }),
    predict: ({
      primary,
      partner,
      deceived,
      pizza,
      tea,
    }: NamedFacts<'primary' | 'partner' | 'deceived' | 'pizza' | 'tea'>) => ({
      headline: `${primary} and ${partner} collude. ${primary} proposes two requests as #1.`,
      body: 'In the remaining phases, the colluders will send each [correct](correctNode) replica votes for the request that it has accepted.',
      question: `If ${primary} and ${partner} vote for both, what will ${deceived} execute as #1?`,
      choices: {
        pizza: {
          label: pizza,
          reply: `${deceived} has accepted ${tea}, and does not count votes for ${pizza}.`,
        },
        tea: { label: tea, reply: `${deceived}’s own vote and the two colluders’ votes are a quorum.` },
        nothing: {
          label: 'Nothing',
          reply: `If ${primary} acted alone, ${tea} would have only two votes. But ${partner} supplies the third vote.`,
        },
      },
    }),
    violated: ({ other, deceived, pizza, tea }: NamedFacts<'other' | 'deceived' | 'pizza' | 'tea'>) => ({
      headline: `Both requests get a quorum: ${other} executes ${pizza}, and ${deceived} ${tea}.`,
      body: '[Agreement](agreement) is violated. A correct replica votes for only one request, but these quorums share only the colluders, who voted for both. Four replicas tolerate one Byzantine node, but not two.',
    }),
    explore: () => ({
      headline: 'How many replicas does it take to withstand this attack?',
      body: 'Repeat it in a new cluster of n replicas, of which f are Byzantine. They could also stay silent, so the quorum is n − f. They split the correct replicas as evenly as possible.',
    }),
    conclusion: () => ({
      headline: 'With 3f + 1 replicas, any two quorums share a correct one.',
      body: 'Quorums cannot exceed n − f, and two may share only n − 2f. Of those, f may be Byzantine; one must be correct. So n − 2f ≥ f + 1, or n ≥ 3f + 1.',
    }),
  },
  experiment: () => ({
    label: 'Replicas (n) and Byzantine nodes (f)',
    formatValue: (n: number) => `n = ${n}, f = ${Math.floor(n / 3)}`,
    describe: ({ isViolation }: ExperimentResult) =>
      isViolation
        ? {
            summary: 'agreement violated',
            headline: 'The two quorums share no correct replica. Agreement is violated.',
          }
        : {
            summary: 'agreement holds',
            headline: 'A second quorum would need a correct replica to vote twice.',
          },
  }),
  figure: {
    quorumOf: (size: number, total: number) => `Quorum: ${size} of ${total}`,
    generalQuorum: 'Quorum: n − f',
    inBoth: 'in both',
    votedTwice: 'voted for both',
    tally: (command: string, votes: number, isQuorum: boolean) =>
      `Votes for ${command} as #1: ${votes} ${isQuorum ? '✓' : '(too few)'}`,
    executed: (command: string) => `executed ${command}`,
    violated: 'agreement violated',
    correct: 'correct',
  },
});
