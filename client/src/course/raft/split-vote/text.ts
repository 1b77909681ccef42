import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

/** The number of split votes in each of many simulated runs. */
export type Sample = ExperimentResult & { readonly splitVotes: readonly number[] };

export const text = defineText('splitVoteLesson', {
  experiment: () => ({
    label: 'Election timeout',
    formatValue: (maxMs: number) => `150–${maxMs} ms`,
    describe: ({ splitVotes }: Sample) => {
      const split = splitVotes.filter((count) => count > 0).length;
      const share = `${split} of ${splitVotes.length}`;
      const advice = 2 * split > splitVotes.length ? ' Try a wider range.' : '';
      return { summary: `${share} split`, headline: `${share} runs have a split vote.${advice}` };
    },
  }),
  figure: {
    fixed: (ms: number) => ['Fixed timeouts', `${ms} ms`],
    random: (minMs: number, maxMs: number) => ['Random timeouts', `${minMs}–${maxMs} ms`],
    voter: 'vote of',
    term: (term: number) => `term ${term}`,
    winner: 'Winner',
    nobody: 'nobody',
    splitVotes: ['No split vote', 'One split vote', 'Two or more'],
    runs: (count: number, total: number) => `${count} of ${total} runs`,
  },
});
