import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';
import { joinNames } from '../../../ui/text/lists.en.js';

export const text = defineText('byzantinePrimaryLesson', {
  experiment: ([, ...backups]: readonly string[]) => ({
    label: `What ${joinNames(backups)} receive`,
    formatValue: (plan: 'same' | 'oneTea' | 'twoTeas' | 'oneEach') =>
      ({
        same: 'pizza, pizza, pizza',
        oneTea: 'pizza, tea, pizza',
        twoTeas: 'pizza, tea, tea',
        oneEach: 'pizza, tea, nothing',
      })[plan],
    describe: ({ executed }: ExperimentResult & { readonly executed: readonly string[] }) =>
      executed[0] === undefined
        ? { summary: 'nothing executed', headline: 'Neither request has a quorum, so nothing is executed.' }
        : {
            summary: `${executed.length} execute ${executed[0]}`,
            headline: `${executed.length} backups execute ${executed[0]}, and none executes anything else.`,
          },
  }),
  figure: {
    afterTimeout: 'on timeout',
    afterOthers: 'on f + 1 others',
    viewChangeNote: 'Circles count the replicas that ask for view 1.',
  },
});
