import type { text } from './text.js';

export const splitVoteLesson: typeof text.value = {
  experiment: () => ({
    label: '선거 타임아웃',
    formatValue: (maxMs) => `150~${maxMs}ms`,
    describe: ({ splitVotes }) => {
      const split = splitVotes.filter((count) => count > 0).length;
      const share = `${splitVotes.length}회 중 ${split}회`;
      const advice = 2 * split > splitVotes.length ? ' 범위를 넓혀 보세요.' : '';
      return { summary: `${share} 표 분산`, headline: `${share} 표가 갈립니다.${advice}` };
    },
  }),
  figure: {
    fixed: (ms) => ['고정 타임아웃', `${ms}ms`],
    random: (minMs, maxMs) => ['무작위 타임아웃', `${minMs}~${maxMs}ms`],
    voter: '투표자',
    term: (term) => `임기 ${term}`,
    winner: '당선자',
    nobody: '없음',
    splitVotes: ['표 분산 없음', '표 분산 한 번', '두 번 이상'],
    runs: (count, total) => `${total}회 중 ${count}회`,
  },
};
