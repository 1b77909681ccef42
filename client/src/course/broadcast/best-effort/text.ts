import { defineText } from '../../../ui/text/language.js';
import type { CrashOutcome } from '../set-up.js';

export const text = defineText('bestEffortLesson', {
  experiment: ([sender]: readonly string[]) => ({
    label: `${sender} crashes after`,
    formatValue: (copies: number) => `${copies} ${copies === 1 ? 'copy' : 'copies'}`,
    describe: ({ delivered, isViolation }: CrashOutcome) => ({
      summary: isViolation ? `split: ${delivered} of 3` : 'all alike',
      headline: isViolation
        ? `Only ${delivered} of the 3 receivers delivered, so they stay split.`
        : `${delivered === 0 ? 'No' : 'Every'} receiver delivered, so they are alike this time.`,
    }),
  }),
});
