import type { text } from './text.js';

export const gossipLesson: typeof text.value = {
  experiment: () => ({
    label: '팬아웃',
    formatValue: (fanOut) => `${fanOut}`,
    describe: ({ reached, missed, completeRuns, meanCopies }) => ({
      summary: `전체 도달 ${completeRuns}%, 사본 ${Math.round(meanCopies)}개`,
      headline: `이번에는 ${reached + missed}개 중 ${reached}개가 받았고, 전체 도달은 100회 중 ${completeRuns}회입니다.`,
    }),
  }),
  figure: {
    title: (fanOut, nodes) => `노드 ${nodes}개, 각자 무작위 ${fanOut}곳에 한 번만 전송`,
    completeRuns: '누락 없는 실행',
    meanReached: '평균 도달 노드',
    meanCopies: '플러딩 대비 사본',
  },
};
