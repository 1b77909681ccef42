import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import type { dialogsEn } from './dialogs.en.js';

/** Korean text for the dialog that lists the rejected changes to the room. */
export const dialogsKo: typeof dialogsEn = {
  refusedTitle: '거부된 변경',
  refusedKinds: {
    forged: (who) => `${appendKoreanParticle(who, '이/가')} 위조된 변경 사항을 보냈습니다.`,
    'other-host': (who) => `${appendKoreanParticle(who, '이/가')} 다른 호스트의 방 정보를 보냈습니다.`,
    older: (who) => `${appendKoreanParticle(who, '이/가')} 방의 예전 상태를 다시 보냈습니다.`,
    conflict: (who) =>
      `${appendKoreanParticle(who, '이/가')} 먼저 바꾸어, 이 탭의 변경은 반영되지 않았습니다.`,
    lost: (who) => `이 탭에서 전에 바꾼 내용이 ${who}의 방 정보에는 없습니다.`,
  },
  times: (n) => `${formatNumber(n)}회`,
};
