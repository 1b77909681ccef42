import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { type NodeSet, pickNodes } from '../../../activities/lesson/node-set.js';
import { defineText } from '../../../ui/text/language.js';

type Result = ExperimentResult & {
  readonly votes: number;
  readonly isTolerated: boolean;
  readonly isExecuted: boolean;
};

export const text = defineText('threePhasesLesson', {
  experiment: (names: readonly string[]) => ({
    label: 'Who is silent',
    formatValue: (set: NodeSet) => pickNodes(names, set).join(', ') || 'Nobody',
    describe: ({ votes, isExecuted, isTolerated }: Result) => {
      if (isExecuted)
        return {
          summary: 'executed',
          headline: `With ${votes} votes, every correct replica executes the request.`,
        };
      return isTolerated
        ? {
            summary: 'never proposed',
            headline: 'No proposal. A retry would make the backups replace the primary.',
          }
        : { summary: 'no quorum', headline: 'More than f are silent, so the others cannot form a quorum.' };
    },
  }),
  figure: {
    isSame: 'same?',
    purposes: {
      'pre-prepare': 'The primary gives the request a number.',
      prepare: 'Did the primary send everyone the same request?',
      commit: 'A replica executes only after a quorum of COMMITs.',
      reply: 'Of f + 1 matching replies, at least one is correct.',
    },
    commitMeaning: 'Each COMMIT says that its sender is prepared.',
    reports: {
      committers: (request: string) => `3 sent COMMIT for #1 ${request}`,
      reporters: '3 report to the new primary',
      inBoth: 'in both',
      notAsked: 'not asked',
      mayLie: 'may lie',
      reports: (request: string) => `reports ${request}`,
      mayNotKnow: 'may not know',
      conclusion: (request: string) => `Even in this worst case, #1 stays ${request}.`,
    },
    silent: 'silent',
    replies: (count: number, needed: number) =>
      `${count} matching ${count === 1 ? 'reply' : 'replies'}, f + 1 = ${needed} needed`,
  },
});
