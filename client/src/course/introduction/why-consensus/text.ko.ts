import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const whyConsensusLesson: typeof text.value = {
  experiment: () => ({
    label: '합의 여부와 지연',
    formatValue: (choice) =>
      `${choice.startsWith('direct') ? '합의 없음' : '합의 있음'}, ${choice.endsWith('clientA') ? 'A\u00a0늦음' : '엇갈림'}`,
    describe: ({ left, right, hasConsensus }) =>
      left === right
        ? {
            summary: `둘 다 ${left}`,
            headline: hasConsensus
              ? `모두 함께 정한 순서를 따르므로 값이 ${josa(left, '으로/로')} 같습니다.`
              : `둘 다 ${josa(left, '을/를')} 마지막에 받습니다. 운이 좋아 일치했을 뿐입니다.`,
          }
        : {
            summary: `${josa(left, '과/와')} ${right}`,
            headline: `순서가 달라 한쪽은 ${left}, 다른 쪽은 ${josa(right, '이/가')} 됩니다.`,
          },
  }),
  figure: {
    client: (letter) => `클라이언트 ${letter}`,
    replica: '레플리카',
    differs: '불일치',
    write: (value) => `${value} 쓰기`,
    order: '순서',
    reply: '응답',
    late: (label) => `${label}\n(늦음)`,
    noReply: (name) => `${name}: 응답 없음`,
  },
};
