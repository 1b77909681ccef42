import type { text } from './text.js';

export const failureDetectionLesson: typeof text.value = {
  experiment: () => ({
    label: '타임아웃',
    formatValue: (ms) => `${ms}ms`,
    describe: ({ mistakes, detectionMs }) => ({
      summary: `잘못된 의심 ${mistakes}건, ${detectionMs}ms 만에 감지`,
      headline: `다운은 ${detectionMs}ms 만에 감지했고 잘못된 의심은 ${mistakes}건입니다.`,
    }),
  }),
  figure: {
    running: '동작 중',
    detector: '감지기',
    heartbeat: '하트비트',
    delay: (ms) => `지연\n+${ms}ms`,
    timeout: (ms) => `타임아웃 ${ms}ms`,
    heartbeatsOf: (name) => `${name}의 하트비트`,
    trusted: '신뢰',
    trustedAgain: '의심 풀림',
    suspected: '의심',
    falselySuspected: '잘못된 의심',
  },
};
