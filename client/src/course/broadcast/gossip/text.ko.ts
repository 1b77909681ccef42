import type { text } from './text.js';

export const gossipLesson: typeof text.value = {
  experiment: () => ({
    label: '팬아웃',
    formatValue: (fanOut) => `${fanOut}`,
    describe: ({ reached, missed, completeRuns, meanCopies }) => ({
      summary: `모두 받을 확률 ${completeRuns}%, 사본 ${Math.round(meanCopies)}개`,
      headline: `이번에는 ${reached + missed}개 중 ${reached}개가 받았습니다. 100번 중 ${completeRuns}번은 모든 노드가 받았습니다.`,
    }),
  }),
  figure: {
    title: (fanOut, nodes) => `노드 ${nodes}개, 팬아웃 ${fanOut}`,
    completeRuns: '모두 받은 실행',
    meanReached: '받은 노드(평균)',
    meanCopies: '플러딩 대비 사본',
  },
};
