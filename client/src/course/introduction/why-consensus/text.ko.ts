import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const whyConsensusLesson: typeof text.value = {
  experiment: ([, leftName, rightName]) => ({
    label: '늦출 메시지',
    formatValue: (delays) =>
      ({
        clientA: 'A가 보낸 두 개',
        clientB: 'B가 보낸 두 개',
        near: `A\u00a0→\u00a0${leftName}, B\u00a0→\u00a0${rightName}`,
        far: `A\u00a0→\u00a0${rightName}, B\u00a0→\u00a0${leftName}`,
      })[delays],
    describe: ({ left, right }) =>
      left === right
        ? {
            summary: `둘 다 ${left}`,
            headline: `둘 다 ${josa(left, '을/를')} 마지막에 받습니다. 운이 좋아 일치했을 뿐입니다.`,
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
    noReply: (name) => `${name}: 응답 없음`,
  },
};
