import { defineText } from '../../../ui/text/language.js';

export const text = defineText('zabDiscoveryLesson', {
  figure: {
    rejected: (epoch: number, accepted: number) => `${epoch} < ${accepted}: reject`,
    adopted: (name: string) => `${name}’s later history is used`,
    delayed: 'PROPOSAL delayed',
    notFollower: 'not a follower',
    currentEpochs: (reported: string, own: string) => `first, current epoch: ${reported} vs ${own}`,
    lastZxids: (reported: string, own: string) => `then, last zxid: ${reported} vs ${own}`,
  },
  experiment: () => ({
    label: 'Reject older epochs',
    describe: ({ isViolation, tea }: { readonly isViolation: boolean; readonly tea: string }) =>
      isViolation
        ? {
            summary: 'committed write lost',
            headline: `The client gets OK for ${tea}, and then the new epoch deletes it.`,
          }
        : { summary: 'proposal rejected', headline: `${tea} is rejected, and the client gets no OK.` },
  }),
});
