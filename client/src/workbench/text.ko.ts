import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import type {
  byzantineStateText,
  devicesText,
  linkText,
  membershipStatusText,
  nodeStateText,
  offlineText,
} from './text.js';

export const offline: typeof offlineText.value = {
  translated: '브라우저 번역 때문에 화면이 갱신되지 않습니다. 번역을 끄고 이 탭을 새로고침하세요.',
  youVoted:
    '이름이 같은 투표 노드가 오프라인입니다. 본인이라면 이 브라우저가 노드를 저장하지 않은 것입니다(시크릿 창 등). 호스트가 투표권을 돌려줄 수 있습니다.',
  host: (name) =>
    `호스트 ${appendKoreanParticle(name, '이/가')} 오프라인입니다. 돌아올 때까지 실행을 시작하거나 종료할 수 없습니다.`,
  youHosted:
    '이름이 같은 호스트가 오프라인입니다. 본인이라면 이 브라우저가 호스트 키를 저장하지 않은 것입니다(시크릿 창 등).',
  coHosts: (who) => `${appendKoreanParticle(summarizeNames(who), '이/가')} 호스트를 대신할 수 있습니다.`,
};

export const membershipStatus: typeof membershipStatusText.value = {
  newcomer: '합류 대기 중',
  learner: '로그 따라잡는 중',
  joining: '투표 노드로 추가 중',
  leaving: '투표 노드에서 제외 중',
};

export const byzantineState: typeof byzantineStateText.value = {
  strategies: {
    silent: { name: '침묵', label: '침묵 중', text: '제안도 표도 응답도 보내지 않습니다.' },
    equivocating: {
      name: '모순된 메시지',
      label: '모순 전송',
      text: '노드마다 서로 다른 내용을 보냅니다(equivocation).',
    },
    'forge-votes': {
      name: '투표 위조',
      label: '위조 중',
      text: '다른 노드의 이름으로도 투표하지만, 서명은 위조하지 못합니다.',
    },
    colluding: {
      name: '공모',
      label: '공모 중',
      text: '공모(collusion) 노드가 f개를 넘으면 시작합니다. 그중 하나가 프라이머리가 될 때까지 투표하지 않다가, 다음 명령에서 합의를 깹니다.',
    },
    manual: { name: '직접 조종', label: '비잔틴', text: '사람이 메시지를 하나씩 고릅니다.' },
  },
  byzantine: '비잔틴',
  was: (how) => `비잔틴이었음: ${how}`,
};

export const nodeState: typeof nodeStateText.value = {
  silent: '응답 없음',
  crashed: '다운',
  left: '나감',
  stopped: '종료',
};

export const link: typeof linkText.value = {
  otherBrowser: '브라우저',
  self: '이 탭',
  connecting: '연결 중',
  direct: '직접',
  turn: 'TURN 경유',
  relayed: '서버 경유',
  backoff: '재연결 중',
  silent: '응답 없음',
  indirect: '다른 탭 경유',
  closed: '끊김',
  hidden: '백그라운드',
  crashed: '닫힘 또는 절전',
  left: '나감',
  watching: '관람 화면',
};

export const devices: typeof devicesText.value = {
  laptop: '노트북',
  phone: '휴대폰',
  tablet: '태블릿',
};
