import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const atomicBroadcastLesson: typeof text.value = {
  experiment: ([top, first, second]) => ({
    label: '순서 보장 방식과 늦는 쪽',
    formatValue: (choice) =>
      `${choice.startsWith('total') ? '전체 순서' : 'FIFO'}, ${choice.endsWith('first') ? first : second} 늦음`,
    describe: ({ isViolation, values }) => ({
      summary: values.join(', '),
      headline: isViolation
        ? `값이 어긋납니다: ${top} ${values[0]}, ${first} ${values[1]}, ${second} ${values[2]}.`
        : `리더에게 나중에 도착한 ${josa(values[0] ?? '', '이/가')} 모든 레플리카에 남습니다.`,
    }),
  }),
  figure: {
    heldBack: '#2를 보류했음',
    slower: '(느림)',
    diverged: '값이 다름',
  },
};
