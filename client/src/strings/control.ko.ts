import { formatNumber } from '../ui/text/sentence.js';
import type { roomControlEn, signalingEn } from './control.en.js';

/** Korean text for room permissions, the host's identity and rejected changes to the room. */
export const roomControlKo: typeof roomControlEn = {
  title: '권한',
  words: {
    topic: '점심은 무엇으로 할까요?',
    values: ['김밥', '불고기', '피자', '국수'],
    allowFreeText: false,
  },
  own: {
    host: '이 방의 호스트입니다.',
    coHost: '공동 호스트입니다. 공동 호스트 지정과 방 종료를 빼고 모두 할 수 있습니다.',
    nothing: '호스트가 학생의 노드 조작을 허용하지 않았습니다.',
    'own-node': '내 노드를 다운시키고 재시작할 수 있습니다.',
    everything: '호스트처럼 클러스터를 조작할 수 있습니다.',
    watching: '관람 전용 화면입니다.',
  },
  coHost: '공동 호스트',
  actions: (name) => `${name} 관리`,
  appoint: '공동 호스트 지정',
  appointTitle: '공동 호스트는 호스트가 없을 때도 공동 호스트 지정과 방 종료를 빼고 모두 할 수 있습니다',
  dismiss: '공동 호스트 해제',
  rename: '이름 바꾸기',
  newName: (name) => `${name}의 새 이름`,
  save: '저장',
  remove: '내보내기',
  removeTitle: '이 탭을 내보냅니다. 다시 들여보낼 때까지 들어올 수 없습니다.',
  readmit: (name) => `${name} 다시 들여보내기`,
  dismissFirst: '호스트가 먼저 공동 호스트를 해제해야 내보낼 수 있습니다.',
  hostKey: '호스트 키',
  trust: {
    own: '링크와 QR 코드에 이 키가 들어 있어 서버가 호스트를 사칭할 수 없습니다.',
    link: '링크에 들어 있는 키와 일치합니다.',
    'first-use':
      '코드만으로 들어와서 처음 받은 호스트 키를 신뢰했습니다. 호스트 화면의 키와 같은지 확인하세요.',
  },
  hostMismatch: '호스트 키가 다릅니다',
  hostMismatchText: (code) =>
    `서버가 연결해 준 ${code} 방의 호스트가 링크의 호스트와 달라서 들어가지 않았습니다.`,
  hostMismatchAdvice: '호스트에게 링크를 다시 받으세요. 올바른 방이 나타나면 자동으로 들어갑니다.',
  reopened: (time) => `${time}에 쓰던 방을 다시 열었습니다. 다른 탭은 없습니다.`,
  continueRoom: '이어서 하기',
  openNew: '새 방 열기',
  refused: (n) => `거부 ${formatNumber(n)}건`,
  refusedText: '이 탭에 반영되지 않은 변경 사항입니다.',
};

/** Korean text for the control that turns signaling off and on. */
export const signalingKo: typeof signalingEn = {
  stop: '서버 연결 끊기',
  resume: '서버 다시 연결',
  stopped: '시그널링 서버가 꺼져 새로 연결할 수 없습니다. 클러스터는 계속 동작합니다.',
  stillRelays: '직접 연결되지 않는 탭이 있어 서버가 아직 중계하고 있습니다.',
  title: '중계가 필요 없는 탭은 모두 서버와의 연결을 끊습니다. 페이지는 서버가 계속 제공합니다.',
  waits: '페이지는 열리지만, 새로 열거나 새로고침한 탭은 호스트가 서버를 다시 연결할 때까지 기다립니다.',
};
