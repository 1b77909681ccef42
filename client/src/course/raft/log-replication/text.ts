import type { ExperimentResult } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

type Result = ExperimentResult & {
  readonly outcome: 'lost' | 'unconfirmed' | 'confirmed';
  readonly tea: string;
};

export const text = defineText('logReplicationLesson', {
  experiment: () => ({
    label: 'The leader crashes after',
    formatValue: (point: 'oneDisk' | 'twoDisks' | 'replied') =>
      ({ oneDisk: 'One copy', twoDisks: 'Two copies', replied: 'Answering OK' })[point],
    describe: ({ outcome, tea }: Result) =>
      ({
        lost: {
          summary: 'lost, no OK',
          headline: `The entry ${tea} is lost, but the client never got an OK for it.`,
        },
        unconfirmed: {
          summary: 'survives, no OK',
          headline: `The entry ${tea} survives: it was committed, but no node knew.`,
        },
        confirmed: {
          summary: 'survives',
          headline: `The entry ${tea} survives, like every write that got an OK.`,
        },
      })[outcome],
  }),
  figure: {
    write: (value: string) => `write ${value}`,
    appended: 'in own log',
    stored: 'stored',
    onDisk: (value: string) => `${value} on disk`,
    commitIndex: (index: number) => `commit index ${index}`,
  },
});
