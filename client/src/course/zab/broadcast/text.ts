import { defineText } from '../../../ui/text/language.js';

export const text = defineText('zabBroadcastLesson', {
  experiment: () => ({
    label: 'Slow followers',
    formatValue: (count: number) => `${count} of 4`,
    describe: ({
      isCommitted,
      copies,
    }: {
      readonly isViolation: boolean;
      readonly isCommitted: boolean;
      readonly copies: number;
    }) =>
      isCommitted
        ? { summary: 'committed', headline: `${copies} of 5 is a quorum, so the write is committed.` }
        : { summary: 'client waits', headline: `${copies} of 5 is not a quorum, so the client has to wait.` },
  }),
});
