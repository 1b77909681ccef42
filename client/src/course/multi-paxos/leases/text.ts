import { defineText } from '../../../ui/text/language.js';

export const text = defineText('leasesLesson', {
  experiment: ([leader]: readonly string[]) => ({
    label: `${leader}’s clock`,
    formatValue: (percent: number) => (percent === 0 ? 'accurate' : `${percent}% slow`),
    describe: ({
      isViolation,
      isWithinBound,
    }: {
      readonly isViolation: boolean;
      readonly isWithinBound: boolean;
    }) =>
      isViolation
        ? { summary: 'stale read', headline: `${leader}’s lease lasts until the read, which is stale.` }
        : {
            summary: 'no reply',
            headline: isWithinBound
              ? `${leader}’s lease ends before the grants, so it does not reply.`
              : 'The drift exceeds the bound, but this read came after the lease.',
          },
  }),
  figure: {
    reader: 'Reader',
    writer: 'Writer',
    grant: 'grant',
    newLeader: 'new leader',
    read: 'read',
    write: (value: string) => `write\n${value}`,
    stale: (value: string) => `${value}\nstale`,
    ownLease: 'lease',
    readsAlone: 'answers reads alone',
    refusesOthers: 'refuses other leaders',
    expired: (name: string) => `${name} expired`,
    elapsed: (name: string, ms: number, totalMs: number) => `${name}: ${ms} of ${totalMs} ms`,
    lease: (name: string, slowPercent: number) =>
      `${name}’s lease${slowPercent > 0 ? `, clock ${slowPercent}% slow` : ''}`,
    grantOf: (name: string) => `${name}’s grant`,
    leads: (name: string) => `${name}’s grant, then ${name} as leader`,
    overlap: 'unsafe overlap',
  },
});
