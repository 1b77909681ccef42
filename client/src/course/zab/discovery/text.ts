import { defineText } from '../../../ui/text/language.js';

export const text = defineText('zabDiscoveryLesson', {
  figure: {
    rejected: (epoch: number, accepted: number) => `${epoch} < ${accepted}: reject`,
    adopted: (name: string) => `${name}’s later history is used`,
    delayed: 'PROPOSAL delayed',
    truncate: (command: string) => `delete ${command}`,
    notFollower: 'not a follower',
    synchronizedEpochs: (reported: string, own: string) => `last synchronized epoch: ${reported} vs ${own}`,
    lastZxids: (reported: string, own: string) => `tied, so last zxid: ${reported} vs ${own}`,
  },
  experiment: () => ({
    label: 'Reject older epochs',
    describe: ({ isViolation, tea }: { readonly isViolation: boolean; readonly tea: string }) =>
      isViolation
        ? {
            summary: 'committed write lost',
            headline: `The client gets OK for ${tea}, but the new leader lacks it and has it deleted.`,
          }
        : { summary: 'proposal rejected', headline: `${tea} is rejected, and the client gets no OK.` },
  }),
});
