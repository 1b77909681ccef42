import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import { roomControlKo, signalingKo } from './control.ko.js';
import type { Strings } from './en.js';
import { errorsKo } from './errors.ko.js';
import { groupsKo } from './groups.ko.js';

/** Korean text for the pages outside a run. */
export const ko: Strings = {
  tagline: '탭 하나가 노드 하나입니다.',

  theme: { dark: '어둡게', light: '밝게', title: '어두운 화면과 밝은 화면을 바꿉니다' },

  common: {
    you: '이 탭',
    watcher: '관람 화면',
    host: '호스트',
    close: '닫기',
    dismiss: '확인',
    all: '전체',
    remove: '해제',
    onlyHost: (host) => `호스트인 ${host}만 할 수 있습니다.`,
    theHost: '호스트',
    notRunning: '실행 중인 프로토콜이 없습니다.',
    notWatching: '관람 화면에서는 명령을 보낼 수 없습니다.',
    isPast: '과거 시점을 보고 있습니다. 먼저 현재로 돌아가세요.',
    crashed: '이 탭의 노드가 다운되었습니다.',
    ms: (ms) => (ms >= 1000 ? `${(ms / 1000).toFixed(1)}초` : `${Math.round(ms)}ms`),
    copied: '복사했습니다',
    notCopied: '브라우저가 복사를 차단했습니다. 위의 내용을 선택해서 직접 복사하세요.',
  },

  home: {
    intro: '교실의 브라우저 탭으로 클러스터를 만들고, 실제 노드들이 합의(consensus)하는 과정을 함께 봅니다.',
    hostTitle: '방 열기',
    hostText: '프로토콜과 투표 노드, 속도를 정합니다.',
    name: '이름',
    hostButton: '방 열기',
    joinTitle: '방에 들어가기',
    joinText: '프로젝터 화면의 코드나 링크로 들어갑니다.',
    code: '코드 또는 링크',
    codeHint: 'maple-otter-42',
    joinButton: '들어가기',
    watchButton: '관람만 하기',
    rejoinTitle: '다시 들어가기',
    rejoinText: '이 브라우저에 저장된 노드입니다. 같은 이름으로 들어가면 디스크도 그대로입니다.',
    inUse: (name) => `이 브라우저의 다른 탭에서 ${name} 노드를 쓰고 있습니다.`,
    rejoinButton: (name, room) => `${room}의 ${name}`,
    needName: '먼저 이름을 입력하세요.',
    needCode: '먼저 코드를 입력하세요.',
    check: '수업 전에 교실 네트워크 점검하기',
    simulatedRoom: '혼자라면 시뮬레이션으로 해 보세요',
    working: '잠시만요…',
  },

  joining: {
    title: '들어가는 중',
    leave: '취소',
    waiting: (name, seconds) =>
      `다른 탭이 아직 ${name} 노드를 쓰고 있을 수 있습니다. ${seconds}초 안에 응답이 없으면 이 탭이 이어받습니다.`,
    takenOver: '이 탭이 절전 상태인 동안 다른 탭이 노드를 이어받았습니다. 그 탭을 사용하세요.',
    slow: '평소보다 오래 걸려 계속 기다리는 중입니다… 변화가 없으면 다른 탭을 닫고 새로고침하세요.',
    noServer: '서버가 응답하지 않아 다시 시도하는 중입니다… 네트워크 연결과 서버가 켜져 있는지 확인하세요.',
  },

  nodeFailure: {
    stopped: '오류가 발생해 이 노드가 멈췄습니다.',
    diskUnreadable:
      '이 노드의 디스크를 읽을 수 없습니다. 노드를 재시작해 보거나, 데이터를 버리고 새 노드로 들어가세요.',
    hostWarning: '새 노드로 들어가면 이 방의 호스트 권한을 잃습니다.',
    restart: '노드 재시작',
    joinAsNew: '새 노드로 들어가기',
  },

  notices: {
    'server-upgraded':
      '서버의 Quorate 버전이 바뀌었습니다. 이 탭을 새로고침하면 같은 노드로 다시 연결됩니다.',
    'load-failed': errorsKo['load-failed'],
    'no-links':
      '이 브라우저는 다른 탭에 연결할 수 없습니다. WebRTC가 없고 서버도 중계하지 않습니다. 다른 브라우저를 쓰세요.',
    'not-persisted': '이 브라우저가 더는 방을 저장하지 못합니다. 수업이 끝날 때까지 탭 하나는 열어 두세요.',
    'room-discarded': '예전 버전의 Quorate에서 저장한 방입니다. 방을 새로 만드세요.',
    'mixed-versions': '이 방의 다른 탭과 버전이 다릅니다. 두 탭을 모두 새로고침하세요.',
    'packet-too-large': '이 탭이 서버에 데이터를 한꺼번에 너무 많이 보내 잠시 연결이 끊겼습니다.',
  },

  problem: {
    title: '문제가 발생했습니다',
    closedTitles: {
      ended: '종료된 방입니다',
      removed: '호스트가 이 탭을 내보냈습니다',
    },
    home: '첫 화면으로',
    retry: '다시 시도',
    openNew: '새 방 열기',
    endedAt: (time) =>
      `${time}에 종료되었습니다. 이 페이지가 열려 있는 동안, 다시 들어오는 탭에 이 사실을 알립니다.`,
    typed: (code) => `입력한 코드: “${code}”. 코드는 maple-otter-42처럼 단어 두 개와 숫자입니다.`,
  },

  errors: errorsKo,

  lobby: {
    ask: '설문 만들기…',
    scan: '스캔해서 들어오세요',
    orOpen: '또는 이 주소에서',
    andType: '이 코드를 입력하세요',
    copy: '링크 복사',
    enlargeCode: '코드 크게 보기',
    openTabs: '여기서 탭 5개 열기',
    openTabsTitle: '이 브라우저에 탭 다섯 개를 더 엽니다. 탭마다 노드가 됩니다',
    blocked: '브라우저가 일부 탭을 막았습니다. 이 페이지의 팝업을 허용하세요.',
    serverOnly: '서버는 시그널링(연결 중개)만 합니다. 탭끼리 연결된 뒤에는 꺼도 됩니다.',
    serverRelays: '이 서버를 거쳐야만 연결되는 탭이 있습니다. 서버를 끄지 마세요.',
    serverOffline: '서버가 오프라인입니다. 방은 유지되지만 코드로 새로 들어올 수는 없습니다.',
    serverConnecting: '서버에 연결하는 중…',
    check: '네트워크 점검',
    certificateWarning:
      '비공개 연결이 아니라는 경고가 나오면 고급(Safari는 세부사항 보기)을 누르고 계속하세요.',
    changeAddress: '주소 바꾸기',
    changeAddressTitle:
      '이 컴퓨터는 여러 네트워크에 연결되어 있습니다. 학생들이 접속한 네트워크의 주소를 고르세요.',
    noLan: '이 주소는 이 컴퓨터에서만 열립니다.',
    mesh: '연결망',
    reachable: (there, all) => `${all}개 중 ${there}개 연결됨`,
    unreached: (names) =>
      `${names.join(', ')}: 여기서 연결할 수 없습니다. 이 와이파이가 기기 간 통신을 막는 것 같습니다. 휴대폰 핫스팟을 쓰거나 서버를 --relay off 없이 시작하세요.`,
    meshLegend: ['채움: 투표 노드', '테두리: 비투표 노드', '점선: 연결 중', '긴 점선: 서버 경유'],
    tabs: (n) => `탭 ${n}개`,
    counts: (vote, watch, closed) =>
      [`투표 ${vote}`, `비투표 ${watch}`, ...(closed === 0 ? [] : [`오프라인 ${closed}`])].join(', '),
    votes: '투표',
    watches: '비투표',
    willVote: (name) => `${name} 투표 노드`,
    chooseProtocol: '프로토콜을 고르세요',
    voters: '투표 노드',
    crashTolerance: (k) =>
      k === null ? '아직 없음' : k === 0 ? '하나만 다운되어도 멈춤' : `${k}개 다운까지 허용`,
    byzantineTolerance: (byzantineNodes, crashes) =>
      byzantineNodes > 0
        ? `비잔틴 노드 f = ${byzantineNodes}개(n ≥ 3f + 1) 또는 ${crashes}개 다운까지 허용`
        : crashes === 0
          ? '비잔틴 노드도 다운도 견디지 못함'
          : `${crashes}개 다운까지 허용, 비잔틴 노드는 견디지 못함`,
    suggest: '추천',
    rotateVoters: '투표 노드 교대',
    joined: '방에 들어왔습니다.',
    keepScreenOn: '화면을 켜 두세요. 화면이 꺼지면 내 노드도 오프라인이 됩니다.',
    electionTakes: (time) => `리더 선출에 약 ${time}`,
    start: (protocol) => `${protocol} 시작`,
    willStart: (host) => `${appendKoreanParticle(host, '이/가')} 시작하기를 기다립니다.`,
    votersNone: '투표 노드를 고르세요.',
    votersFew: (protocol, min) =>
      min === 3
        ? '투표 노드가 2개면 하나만 다운되어도 멈춥니다. 1개나 3개 이상을 고르세요.'
        : `${protocol}에는 투표 노드가 ${min}개 이상(시험용은 1개) 필요합니다.`,
    votersMany: '투표 노드는 최대 9개입니다.',
    running: (protocol) => `${appendKoreanParticle(protocol, '이/가')} 실행 중입니다.`,
    viewCluster: '클러스터 보기',
    stop: '종료',
  },

  broadcastLobby: {
    meshLegend: ['채움: 코어 노드', '테두리: 일반 노드', '점선: 연결 중', '긴 점선: 서버 경유'],
    counts: (core, others, closed) =>
      [`코어 ${core}`, `일반 ${others}`, ...(closed === 0 ? [] : [`오프라인 ${closed}`])].join(', '),
    votes: '코어',
    watches: '일반',
    willVote: (name) => `${name} 코어 노드`,
    voters: '코어 노드',
    rotateVoters: '코어 노드 교대',
    votersNone: '코어 노드를 고르세요.',
  },

  groups: groupsKo,

  control: roomControlKo,

  signaling: signalingKo,

  link: {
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
  },

  devices: { laptop: '노트북', phone: '휴대폰', tablet: '태블릿' },
  otherBrowser: '브라우저',

  views: {
    lobby: '방',
    cluster: '클러스터',
    'my-node': '내 노드',
    label: '화면',
    notLoaded:
      '서버가 업데이트되었거나 응답하지 않아 이 화면을 불러오지 못했습니다. 내 노드는 계속 돌아갑니다. 서버가 켜져 있을 때 이 탭을 새로고침하세요.',
  },

  bar: {
    more: '언어, 테마, 단축키',
    projector: '프로젝터',
    projectorTitle:
      '헤드라인과 설문, 방 코드만 크게 보여 주는 프로젝터 화면을 엽니다. 여기서 w를 눌러도 됩니다',
    code: '코드와 QR 코드 보기',
    voters: (n) => `투표 노드 ${n}개`,
    nodes: (n) => `노드 ${n}개`,
    watching: (n) => `관람 ${n}`,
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
    offlineHint: (names) =>
      `오프라인: ${names}. 휴대폰 잠금을 풀거나, 링크나 같은 이름으로 탭을 다시 여세요.`,
  },

  look: {
    unknown: '아직 보고 없음',
    running: '',
    candidate: '후보',
    leader: '리더',
    'stale-leader': '이전 리더',
    cut: '고립됨',
    silent: '응답 없음',
    crashed: '다운',
    left: '나감',
    stopped: '종료',
  },
};
