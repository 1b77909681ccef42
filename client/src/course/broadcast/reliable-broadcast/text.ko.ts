import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const reliableBroadcastLesson: typeof text.value = {
  experiment: ([sender]) => ({
    label: `${josa(sender ?? '', '이/가')} 다운되기 전에 보낸 사본`,
    formatValue: (copies) => `${copies}개`,
    describe: ({ delivered, copies }) => ({
      summary: `3개 중 ${delivered}개에 전달`,
      headline:
        delivered === 0
          ? '어느 정상 노드에도 전달되지 않았으므로 일치성은 지켜집니다.'
          : `${copies}개는 직접, ${delivered - copies}개는 중계로 받아 모든 수신자에 전달되었습니다.`,
    }),
  }),
};
