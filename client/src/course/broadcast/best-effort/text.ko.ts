import type { text } from './text.js';

export const bestEffortLesson: typeof text.value = {
  experiment: ([sender]) => ({
    label: `${sender}의 다운 전에 보낸 사본`,
    formatValue: (copies) => `${copies}개`,
    describe: ({ delivered, isViolation }) => ({
      summary: `3개 중 ${delivered}개에 전달`,
      headline: isViolation
        ? `수신자 3개 중 ${delivered}개에만 전달되어 결과가 엇갈립니다.`
        : `${delivered === 0 ? '어느 수신자에도 전달되지 않아' : '모든 수신자에 전달되어'} 우연히 결과가 같습니다.`,
    }),
  }),
};
