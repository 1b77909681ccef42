import { defineText } from '../../../ui/text/language.js';
import type { CrashOutcome } from '../set-up.js';

export const text = defineText('bestEffortLesson', {
  experiment: ([sender]: readonly string[]) => ({
    label: `${sender} crashes after`,
    formatValue: (copies: number) => `${copies} ${copies === 1 ? 'copy' : 'copies'}`,
    describe: ({ delivered, isViolation }: CrashOutcome) => ({
      summary: `${delivered} of 3 delivered`,
      headline: isViolation
        ? `Only ${delivered} of the 3 receivers delivered, so they disagree.`
        : `${delivered === 0 ? 'No' : 'Every'} receiver delivered, so they agree, but only by luck.`,
    }),
  }),
});
