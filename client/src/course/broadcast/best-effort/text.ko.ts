import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const bestEffortLesson: typeof text.value = {
  experiment: ([sender]) => ({
    label: `${josa(sender ?? '', '이/가')} 다운되기 전에 보낸 사본`,
    formatValue: (copies) => `${copies}개`,
    describe: ({ delivered, isViolation }) => ({
      summary: `3개 중 ${delivered}개에 전달`,
      headline: isViolation
        ? `수신자 3개 중 ${delivered}개에만 전달되어 노드마다 결과가 다릅니다.`
        : `${delivered === 0 ? '어느 수신자에도 전달되지 않았' : '모든 수신자에 전달되었'}습니다. 결과가 같은 것은 우연입니다.`,
    }),
  }),
};
