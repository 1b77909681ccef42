import { formatNumber } from '../../ui/text/sentence.js';
import type { nodeFailureText, themeText, topBarText, viewsText } from './text.js';

export const theme: typeof themeText.value = {
  dark: '어둡게',
  light: '밝게',
  title: '어두운 화면과 밝은 화면을 바꿉니다',
};

export const views: typeof viewsText.value = {
  lobby: '방',
  setup: '준비',
  cluster: '클러스터',
  'my-node': '내 노드',
  label: '화면',
  notLoaded:
    '서버가 업데이트되었거나 응답하지 않아 이 화면을 불러오지 못했습니다. 서버가 켜져 있을 때 이 탭을 새로고침하세요.',
};

export const topBar: typeof topBarText.value = {
  tagline: '탭이 곧 노드',
  writeProtocol: '프로토콜 작성하기',
  allLessons: '레슨 목록',
  menu: '메뉴',
  projector: '프로젝터',
  projectorTitle:
    '헤드라인과 설문, 방 코드만 크게 보여 주는 프로젝터 화면을 엽니다. 여기서 w를 눌러도 됩니다',
  code: '코드와 QR 코드 보기',
  voters: (n) => `투표 노드 ${n}개`,
  nodes: (n) => `노드 ${n}개`,
  clients: (n) => `클라이언트 ${n}개`,
  realTime: '실시간',
  slower: (times) => `${formatNumber(times)}배 느리게`,
  speed: '속도',
  pause: '일시정지',
  resume: '재개',
  paused: '일시정지',
  space: 'space',
  keys: '단축키',
  leave: '나가기',
  leaveTitle: '방에서 완전히 나갑니다. 탭만 닫으면 노드가 다운된 것으로 처리됩니다.',
  clearFaults: '모두 복구',
  clearFaultsTitle: '네트워크를 복구하고, 모든 장애를 해제하고, 다운된 노드를 재시작한 뒤 재개합니다',
  offlineHint: (names) => `오프라인: ${names}. 휴대폰 잠금을 풀거나, 링크나 같은 이름으로 탭을 다시 여세요.`,
};

export const nodeFailure: typeof nodeFailureText.value = {
  stopped: '오류가 발생해 이 노드가 멈췄습니다.',
  diskUnreadable:
    '이 노드의 디스크를 읽을 수 없습니다. 노드를 재시작해 보거나, 데이터를 버리고 새 노드로 들어가세요.',
  hostWarning: '새 노드로 들어가면 이 방의 호스트 권한을 잃습니다.',
  restart: '노드 재시작',
  joinAsNew: '새 노드로 들어가기',
};
