import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/lists.ko.js';
import type { branchesText, playgroundSetupText } from './text.js';

export const branches: typeof branchesText.value = {
  title: '분기',
  branchHere: '여기서 분기',
  branchHereHint: '이 시점부터 다르게 해 봅니다. 현재 분기는 그대로 남습니다.',
  noCounterexample: '이 링크의 반례는 없습니다. 프로토콜 메뉴의 규칙…에서 반례를 고를 수 있습니다.',
  startsBranch: '새 분기가 만들어집니다.',
  undoMenu: '되돌리기…',
  undo: '마지막 동작 되돌리기',
  undoHint: '새 분기에서 그 동작 직전으로 돌아갑니다.',
  undoShortcut: '되돌리기(자유 실험에서만)',
  withoutHint: '동작 하나만 빼고 처음부터 다시 실행할 수도 있습니다.',
  nothingDone: '아직 아무 동작도 하지 않았습니다.',
  first: '첫 분기',
  another: '새 분기',
  leftOut: (what) => `제외: ${what}`,
  damaged:
    '링크가 잘렸거나 손상되어 처음부터 시작합니다. 링크 전체를 다시 복사하거나 다시 보내 달라고 하세요.',
  otherVersion: (version) =>
    `Quorate ${version} 버전에서 만든 링크입니다. 이 버전에서는 결과가 다를 수 있습니다.`,
  otherFormat:
    '다른 버전의 Quorate에서 만든 링크라 열 수 없어 처음부터 시작합니다. 그 버전에서 열거나 새 링크를 받으세요.',
  share: {
    title: '이 실행 공유',
    about:
      '페이지 주소에 지금까지의 실행이 기록됩니다. 이 주소를 열면 누구나 실행을 재생하고 이어서 해 볼 수 있습니다.',
    oneBranch: (branch) => `링크에는 현재 분기(“${branch}”)만 담깁니다.`,
    link: '링크',
    localFile:
      '이 페이지는 내 컴퓨터에 있는 파일이라 다른 사람은 이 주소를 열 수 없습니다. 대신 실행 기록 파일을 보내세요. 어느 자유 실험 페이지에서나 열립니다.',
  },
  replaying: '실행을 재생하는 중…',
  stopHere: '여기서 멈추기',
  tooLong:
    '저장 한도인 한 시간이 지났습니다. 이후의 동작은 저장되지 않고, 새로고침하면 이 시점으로 돌아갑니다.',
  actions: {
    restartWithEmptyDisk: (name) => `${name} 빈 디스크로 재시작`,
    crash: (name) => `${name} 다운`,
    restart: (name) => `${name} 재시작`,
    message: '메시지',
    deliver: (message, from, to) =>
      `${appendKoreanParticle(from, '이/가')} ${to}에게 보낸 ${message} 먼저 전달`,
    duplicate: (message, from, to) =>
      `${appendKoreanParticle(from, '이/가')} ${to}에게 보낸 ${message} 중복 전달`,
    delay: (message, from, to) => `${appendKoreanParticle(from, '이/가')} ${to}에게 보낸 ${message} 지연`,
    lose: (message, from, to) => `${appendKoreanParticle(from, '이/가')} ${to}에게 보낸 ${message} 유실`,
    fire: (name) => `${name}의 타이머 먼저 만료`,
    play: (name) => `${name}의 메시지 선택`,
    choose: (from, to) => `${from} → ${to} 메시지 선택`,
    byzantine: '노드 하나에 비잔틴 장애',
    leads: (name) => `${name}에게 리더 넘기기`,
    clearFaults: '모두 복구',
    noFault: '장애 하나 해제',
    noFaults: '링크와 시계 장애 모두 해제',
    manyFaults: (count) => `장애 ${count}개 주입`,
    isolated: (names) => `파티션으로 ${summarizeNames(names)} 고립`,
    split: (count) => `네트워크를 파티션 ${count}개로 분할`,
    anyNode: '모든 노드',
    fromTo: (from, to) => `${summarizeNames(from)} → ${summarizeNames(to)} 메시지`,
    between: (one, other) => `${summarizeNames(one)} ↔ ${summarizeNames(other)} 메시지`,
    share: (percent, messages) => `${messages} ${percent}%`,
    linkFaults: {
      cut: (messages) => `${messages} 차단`,
      delay: (messages) => `${messages} 지연`,
      drop: (messages) => `${messages} 유실`,
      duplicate: (messages) => `${messages} 중복`,
    },
    clock: (name) => `${name}의 시계 오차`,
    submit: (name, command) => `${name}의 ${command} 요청`,
    correctAgain: '비잔틴 동작 해제',
    reveal: (name) => `${name}의 동작 공개`,
    voters: (names) => `투표 노드 변경(${summarizeNames(names)})`,
    stop: '실행 종료',
    other: '기타 동작',
  },
};

export const playgroundSetup: typeof playgroundSetupText.value = {
  title: '자유 실험',
  intro:
    '모든 노드를 이 페이지에서 시뮬레이션합니다. 노드를 다운시키고, 링크를 끊고, 시간을 되돌려 다르게 해 보세요.',
  nodes: '노드',
  toggleVoter: '노드를 누르면 역할이 바뀝니다.',
  stopFirst: '노드 수나 역할을 바꾸려면 먼저 실행을 종료하세요.',
  nodeCount: '노드 수',
  openRecording: '실행 기록 열기',
};
