import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import type { dialogsEn } from './dialogs.en.js';

/** Korean text for two dialogs: the keyboard shortcuts and the rejected changes to the room. */
export const dialogsKo: typeof dialogsEn = {
  keysHelp: {
    title: '단축키',
    list: [
      ['space', '일시정지, 재개'],
      ['c', '명령 입력란으로'],
      ['← →', '이전, 다음 노드'],
      ['b n', '이전 이벤트로, 현재로'],
      ['z', '되돌리기(자유 실험에서만)'],
      ['w', '프로젝터 화면 켜기, 끄기'],
      ['1 2 3', '방, 클러스터, 내 노드'],
      ['g', '다음 그룹'],
      ['q', '방 코드와 QR 코드'],
      ['t', '어둡게, 밝게'],
      ['l', 'English, 한국어'],
      ['Esc', '닫기'],
      ['?', '이 목록'],
    ],
  },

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
