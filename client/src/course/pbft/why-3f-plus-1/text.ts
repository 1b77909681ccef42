import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('whyThreeFPlusOneLesson', {
  experiment: () => ({
    label: 'n replicas, f of them Byzantine',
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
    violated: 'agreement violated',
    correct: 'correct',
  },
});
