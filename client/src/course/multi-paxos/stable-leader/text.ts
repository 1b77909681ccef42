import { defineText } from '../../../ui/text/language.js';

export const text = defineText('stableLeaderLesson', {
  figure: {
    phase: (phase: number) => `phase ${phase}`,
    prepare: (ballot: number, slot: number) => `Prepare ${ballot}, slots ≥ ${slot}`,
    accept: (ballot: number, slot: number) => `Accept ${ballot}, slot ${slot}`,
    slot: 'slot',
    plain: 'Plain Paxos',
    roundTrips: (count: number) => `round trips: ${count}`,
  },
  experiment: () => ({
    label: 'Leader changes',
    formatValue: (count: number) => `${count}`,
    describe: ({ roundTrips }: { readonly isViolation: boolean; readonly roundTrips: number }) => ({
      summary: `${roundTrips} round trips`,
      headline: `Three commands take ${roundTrips} round trips: ${roundTrips - 3} for phase 1, and 3 for phase 2.`,
    }),
  }),
});
