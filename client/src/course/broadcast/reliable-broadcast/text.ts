import { defineText } from '../../../ui/text/language.js';
import type { CrashOutcome } from '../set-up.js';

export const text = defineText('reliableBroadcastLesson', {
  experiment: ([sender]: readonly string[]) => ({
    label: `${sender} crashes after`,
    formatValue: (copies: number) => `${copies} ${copies === 1 ? 'copy' : 'copies'}`,
    describe: ({ delivered, copies }: CrashOutcome & { readonly copies: number }) => ({
      summary: `${delivered} of 3 delivered`,
      headline:
        delivered === 0
          ? `Only ${sender} delivered. No correct node did, so agreement holds.`
          : `${delivered} of 3 delivered: ${copies} from ${sender}, and ${delivered - copies} from a relay.`,
    }),
  }),
});
