import type { text } from './text.js';

export const stableLeaderLesson: typeof text.value = {
  figure: {
    phase: (phase) => `${phase}단계`,
    prepare: (ballot, slot) => `Prepare ${ballot}, 슬롯 ≥ ${slot}`,
    accept: (ballot, slot) => `Accept ${ballot}, 슬롯 ${slot}`,
    slot: '슬롯',
    plain: '기본 Paxos',
    roundTrips: (count) => `왕복 ${count}회`,
  },
  experiment: () => ({
    label: '리더 교체',
    formatValue: (count) => `${count}회`,
    describe: ({ roundTrips }) => ({
      summary: `왕복 ${roundTrips}회`,
      headline: `1단계 ${roundTrips - 3}회와 2단계 3회, 모두 왕복 ${roundTrips}회입니다.`,
    }),
  }),
};
