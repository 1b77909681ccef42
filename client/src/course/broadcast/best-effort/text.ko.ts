import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const bestEffortLesson: typeof text.value = {
  experiment: ([sender]) => ({
    label: `${josa(sender ?? '', '이/가')} 다운되기 전에 보낸 사본`,
    formatValue: (copies) => `${copies}개`,
    describe: ({ delivered, isViolation }) => ({
      summary: isViolation ? `${delivered}개만 받음` : '모두 같음',
      headline: isViolation
        ? `수신자 3개 중 ${delivered}개에만 전달되어 노드마다 결과가 다릅니다.`
        : `${delivered === 0 ? '아무도 받지 못해' : '모두 받아서'} 세 노드의 상태는 같지만, 항상 그렇지는 않습니다.`,
    }),
  }),
};
