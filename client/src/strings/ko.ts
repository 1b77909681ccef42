import { controlKo, introductionsKo } from './control.ko.js';
import type { Strings } from './en.js';
import { errorsKo } from './errors.ko.js';
import { groupsKo } from './groups.ko.js';
import { josa } from './josa.js';
import { protocolNamesKo } from './protocol-names.ko.js';
import { num } from './sentence.js';

/** The same in Korean. */
export const ko: Strings = {
  other: 'English',
  tagline: '탭 하나가 노드 하나입니다.',

  theme: { dark: '어둡게', light: '밝게', title: '어두운 화면과 밝은 화면을 바꿉니다' },
  languageTitle: 'Show in English',

  common: {
    you: '이 탭',
    watcher: '관람 화면',
    host: '호스트',
    close: '닫기',
    dismiss: '확인',
    all: '전체',
    remove: '끝내기',
    onlyHost: (host) => `호스트인 ${host}만 할 수 있습니다.`,
    theHost: '호스트',
    notRunning: '지금은 실행 중인 것이 없습니다.',
    notWatching: '보기만 하는 페이지는 명령을 보내지 않습니다.',
    isPast: '지난 모습입니다. 먼저 지금으로 돌아가세요.',
    crashed: '이 탭의 노드가 꺼졌습니다.',
    ms: (ms) => (ms >= 1000 ? `${(ms / 1000).toFixed(1)}초` : `${Math.round(ms)}ms`),
    copied: '복사했습니다',
    notCopied: '브라우저가 복사를 차단했습니다. 위의 내용을 선택해서 직접 복사하세요.',
  },

  front: {
    what: '교실의 탭들을 하나의 클러스터로 만듭니다. 탭마다 진짜 노드가 되고, 서로 합의하는 모습을 모두가 봅니다.',
    hostTitle: '방 열기',
    hostText: '누가 투표할지, 얼마나 빠르게 돌릴지 정합니다.',
    name: '이름',
    hostButton: '방 열기',
    joinTitle: '방에 들어가기',
    joinText: '앞 화면에 있는 코드나 링크로 들어갑니다.',
    code: '코드 또는 링크',
    codeHint: 'maple-otter-42',
    joinButton: '들어가기',
    watchButton: '보기만 하기',
    keptTitle: '돌아가기',
    keptText: '이 브라우저가 맡았던 노드입니다. 같은 이름으로 돌아가면 디스크도 그대로입니다.',
    inUse: (name) => `이 브라우저의 다른 탭이 지금 ${name}입니다.`,
    keptButton: (name, room) => `${room}의 ${name}`,
    needName: '먼저 이름을 쓰세요.',
    needCode: '먼저 코드를 쓰세요.',
    check: '수업 전에 교실 네트워크 점검하기',
    alone: '혼자인가요? 나만의 반에서 해 보세요',
    working: '잠시만요…',
  },

  joining: {
    title: '들어가는 중',
    leave: '그만두기',
    waiting: (name, seconds) =>
      `다른 탭이 아직 ${name}일 수 있어요. ${seconds}초 안에 답이 없으면 이 탭이 이어받습니다.`,
    succeeded: '이 탭이 잠든 사이에 다른 탭이 이 노드를 이어받았어요. 그 탭을 쓰세요.',
    slow: '평소보다 오래 걸려 계속 기다리는 중입니다… 변화가 없으면 다른 탭을 닫고 새로 고치세요.',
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
    'not-kept': '이 브라우저가 더는 방을 저장하지 못합니다. 수업이 끝날 때까지 탭 하나는 열어 두세요.',
    'mixed-versions': '이 방의 다른 탭과 버전이 다릅니다. 두 탭을 모두 새로 고치세요.',
    'packet-too-large': '이 탭이 서버에 한 번에 너무 많이 보내 잠시 연결이 끊겼습니다.',
  },

  problem: {
    title: '잘 되지 않았습니다',
    overTitles: {
      ended: '방이 끝났습니다',
      removed: '이 탭은 방에서 나왔습니다',
    },
    again: '첫 화면으로',
    retry: '다시 시도',
    openNew: '새 방 열기',
    endedAt: (time) =>
      `${time}에 끝났습니다. 이 페이지가 열려 있는 동안, 방에 다시 들어오는 탭에 이 사실을 알립니다.`,
    typed: (code) => `입력한 코드: “${code}”. 코드는 maple-otter-42처럼 단어 둘과 숫자입니다.`,
  },

  errors: errorsKo,

  lobby: {
    ask: '직접 묻기…',
    scan: '찍고 들어오세요',
    orOpen: '또는 이 주소에서',
    andType: '이 코드를 쓰세요',
    copy: '링크 복사',
    wholeScreen: '코드 크게 보기',
    openTabs: '여기서 탭 5개 열기',
    openTabsTitle: '이 브라우저에 탭 다섯 개를 더 엽니다. 탭마다 노드가 됩니다',
    blocked: '브라우저가 일부 탭을 막았습니다. 이 페이지의 팝업을 허용하세요.',
    serverOnly: '서버는 탭들을 서로 소개만 합니다. 만난 뒤에는 서버를 꺼도 됩니다.',
    serverRelays: '이 서버를 거쳐야만 연결되는 탭이 있습니다. 서버를 끄지 마세요.',
    serverOffline: '서버가 없습니다. 방은 계속되지만 새로 들어올 수는 없습니다.',
    serverConnecting: '서버를 찾는 중…',
    check: '네트워크 점검',
    warns: '비공개 연결이 아니라는 경고가 나오면 고급(Safari는 세부사항 보기)을 누르고 계속하세요.',
    changeAddress: '주소 바꾸기',
    changeAddressTitle:
      '이 컴퓨터는 여러 네트워크에 연결되어 있습니다. 학생들이 접속한 네트워크의 주소를 고르세요.',
    noLan: '이 주소는 이 컴퓨터에서만 됩니다.',
    mesh: '연결망',
    reachable: (there, all) => `${all}개 중 ${there}개 연결됨`,
    unreached: (names) =>
      `${names.join(', ')}: 여기서 연결할 수 없습니다. 이 와이파이가 기기 사이를 막는 것 같습니다. 휴대폰 핫스팟을 쓰거나 서버를 --relay off 없이 시작하세요.`,
    meshLegend: ['채움: 투표함', '테두리: 지켜봄', '점선: 연결 중', '긴 점선: 서버 경유'],
    tabs: (n) => `탭 ${n}개`,
    counts: (vote, watch, closed) =>
      [`투표 ${vote}`, `관람 ${watch}`, ...(closed === 0 ? [] : [`자리 비움 ${closed}`])].join(', '),
    votes: '투표',
    watches: '관람',
    willVote: (name) => `${name} 투표`,
    what: '무엇을 돌려 볼까요?',
    voters: '투표자',
    survives: (k) =>
      k === null ? '아직 아무도 없음' : k === 0 ? '하나도 꺼지면 안 됨' : `${k}개가 꺼져도 버팀`,
    bears: (liars, crashes) =>
      liars === 0 && crashes === 0
        ? '거짓말쟁이도 꺼진 노드도 견디지 못함'
        : liars === 0
          ? `거짓말쟁이는 견디지 못하고, 꺼진 노드만 ${crashes}개까지 견딤`
          : `거짓말쟁이 ${liars}명 또는 꺼진 노드 ${crashes}개까지 견딤`,
    suggest: '추천',
    handRound: '투표권 돌리기',
    youAreIn: '들어왔습니다.',
    keepOn: '화면을 켜 두세요. 꺼져 있는 동안 내 노드는 자리를 비웁니다.',
    electionTakes: (time) => `선거에 약 ${time}`,
    start: (protocol) => `${protocol} 시작`,
    willStart: (host) => `${josa(host, '이/가')} 시작합니다.`,
    votersNone: '투표할 탭을 고르세요.',
    votersFew: (protocol, min) =>
      min === 3
        ? '둘이서는 하나만 꺼져도 멈춥니다. 하나나 셋 이상을 고르세요.'
        : `${josa(protocol, '은/는')} 투표자 ${min}명 이상, 또는 시험 삼아 한 명이 필요합니다.`,
    votersMany: '많아야 아홉이 투표합니다.',
    running: (protocol) => `${josa(protocol, '이/가')} 실행 중입니다.`,
    toStage: '한눈에 보기',
    stop: '종료',
  },

  groups: groupsKo,

  control: controlKo,

  introductions: introductionsKo,

  protocols: protocolNamesKo,

  link: {
    self: '이 탭',
    connecting: '연결 중',
    direct: '직접',
    turn: 'TURN 경유',
    relayed: '서버 경유',
    backoff: '다시 시도 중',
    silent: '응답 없음',
    indirect: '다른 탭을 거쳐',
    closed: '끊김',
    hidden: '가려진 탭',
    crashed: '닫힘 또는 잠듦',
    left: '나감',
    watching: '관람 페이지',
  },

  devices: { laptop: '노트북', phone: '휴대폰', tablet: '태블릿' },
  otherBrowser: '브라우저',

  views: {
    lobby: '방',
    stage: '한눈에 보기',
    mine: '내 노드',
    label: '화면',
    notLoaded:
      '서버가 업데이트되었거나 응답하지 않아 이 화면을 불러오지 못했습니다. 내 노드는 계속 돌아갑니다. 서버가 켜져 있을 때 이 탭을 새로고침하세요.',
  },

  bar: {
    more: '언어, 테마, 단축키',
    wall: '벽 화면',
    wallTitle: '프로젝터용 화면: 이야기와 질문, 코드만 크게 보입니다. 여기서 w를 눌러도 됩니다',
    code: '코드와 QR 코드 보기',
    voters: (n) => `투표자 ${n}명`,
    watching: (n) => `관람 ${n}명`,
    clients: (n) => `클라이언트 ${n}명`,
    realTime: '실시간',
    slower: (times) => `${num(times)}배 느리게`,
    pace: '속도',
    pause: '일시정지',
    resume: '계속',
    paused: '일시정지',
    space: 'space',
    keys: '단축키',
    leave: '나가기',
    leaveTitle: '방에서 아주 나갑니다. 탭을 닫는 것은 나가기가 아니라 장애입니다.',
    calm: '모두 정상으로',
    calmTitle: '장애와 거짓말을 모두 끝내고, 꺼진 노드를 다시 켜고, 일시정지를 풉니다',
    openAgain: (names) => `자리 비움: ${names}. 휴대폰 잠금을 풀거나, 링크나 같은 이름으로 탭을 다시 여세요.`,
  },

  look: {
    unknown: '아직 소식 없음',
    running: '',
    candidate: '투표 요청 중',
    leader: '리더',
    'stale-leader': '옛 리더',
    cut: '끊긴 노드',
    silent: '응답 없음',
    crashed: '꺼짐',
    left: '나감',
    stopped: '종료',
  },
};
