import { type NodeSet, pickNodes } from '../../../activities/lesson/node-set.js';
import { defineText } from '../../../ui/text/language.js';

type Result = {
  readonly isViolation: boolean;
  readonly count: number;
  readonly hasMajority: boolean;
  readonly isChosen: boolean;
};

export const text = defineText('choosingOneValueLesson', {
  experiment: (names: readonly string[]) => ({
    label: 'Who crashes?',
    formatValue: (set: NodeSet) => pickNodes(names, set).join(', ') || 'Nobody',
    describe: ({ count, isChosen, hasMajority }: Result) => ({
      summary: isChosen ? 'chosen' : 'nothing chosen',
      headline:
        count === 0 && hasMajority
          ? 'Nothing is chosen yet, but another proposer could take over.'
          : `${count} of 3 accepted, so ${isChosen ? 'the value is chosen' : 'nothing is chosen yet'}.`,
    }),
  }),
});
