import type { text } from './text.js';

export const whyThreeFPlusOneLesson: typeof text.value = {
  experiment: () => ({
    label: '레플리카 수(n)와 비잔틴 노드 수(f)',
    formatValue: (n) => `n = ${n}, f = ${Math.floor(n / 3)}`,
    describe: ({ isViolation }) =>
      isViolation
        ? { summary: '일치성 위반', headline: '두 정족수에 겹치는 정상 레플리카가 없어 일치성이 깨집니다.' }
        : {
            summary: '일치성 유지',
            headline: '정상 레플리카는 한쪽에만 투표하므로 한 요청만 정족수를 채웁니다.',
          },
  }),
  figure: {
    quorumOf: (size, total) => `정족수: ${total}개 중 ${size}개`,
    generalQuorum: '정족수: n − f',
    inBoth: '교집합',
    votedTwice: '양쪽에 모두 투표',
    tally: (command, votes, isQuorum) => `#1 ${command}: ${votes}표 ${isQuorum ? '✓' : '(정족수 미달)'}`,
    violated: '일치성 위반',
    correct: '정상',
  },
};
