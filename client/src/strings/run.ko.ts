import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatEntryRange } from '../ui/text/ranges.ko.js';
import { formatEventField, formatNumber } from '../ui/text/sentence.js';
import { authFailuresKo } from './auth-failures.ko.js';
import { branchesKo } from './branches.ko.js';
import { byzantineKo } from './byzantine.ko.js';
import { challengesKo } from './challenges.ko.js';
import { clockKo, leasesKo } from './clock.ko.js';
import { coordinationKo } from './coordination.ko.js';
import { dialogsKo } from './dialogs.ko.js';
import { evidenceKo } from './evidence.ko.js';
import { narrationKo } from './narration.ko.js';
import { offlineKo } from './offline.ko.js';
import { chatKo, logViewsKo, panelsKo, singleStepKo, traceGapsKo } from './panels.ko.js';
import { partitionsKo } from './partitions.ko.js';
import { pollsKo } from './polls.ko.js';
import { quizKo } from './quiz.ko.js';
import { recordingsKo } from './recordings.ko.js';
import { roomSettingsKo } from './room-settings.ko.js';
import type { RunStrings } from './run.en.js';
import { safetyKo } from './safety.ko.js';
import { proposeKo, submitKo } from './submit.ko.js';

/** Korean text for the screens that show a running protocol. */
export const runScreensKo: RunStrings = {
  byzantine: byzantineKo,
  leases: leasesKo,
  coordination: coordinationKo,
  narration: narrationKo,
  polls: pollsKo,
  submit: submitKo,
  partitions: partitionsKo,
  overlay: dialogsKo,
  challenges: challengesKo,
  quiz: quizKo,
  recordings: recordingsKo,
  branches: branchesKo,

  results: logViewsKo,
  panels: panelsKo,
  evidence: evidenceKo,
  notShown: traceGapsKo,
  safety: safetyKo,
  offline: offlineKo,
  serverOffline: {
    connected:
      '서버가 응답하지 않습니다. 서로 연결된 탭은 계속 동작하니, 이 탭을 닫거나 새로고침하지 마세요.',
    isolated:
      '서버가 응답하지 않아 다른 탭과 연결할 수 없습니다. 탭을 열어 두면 서버가 복구될 때 다시 연결됩니다.',
  },
  authFailures: authFailuresKo,
  roomSettings: roomSettingsKo,
  chat: chatKo,
  propose: proposeKo,
  step: singleStepKo,
  membershipStatus: {
    learner: '학습자, 아직 투표권 없음',
    joining: '투표 노드로 추가 중',
    leaving: '투표 노드에서 제외 중',
  },
  membership: {
    button: '멤버십',
    title: '멤버십과 리더',
    transferLeadership: (name) => `${appendKoreanParticle(name, '을/를')} 리더로`,
    removeVoter: (name) => `${name} 투표권 회수`,
    replace: (gone, next) =>
      `${appendKoreanParticle(gone, '을/를')} ${appendKoreanParticle(next, '으로/로')} 교체`,
    addVoter: (name) => `${name} 투표권 부여`,
    alreadyLeader: (name) => `${appendKoreanParticle(name, '은/는')} 이미 리더입니다.`,
    tooFew: (n) => `다운을 견디려면 투표 노드가 ${n}개 이상 필요합니다.`,
    tooMany: (n) => `투표 노드는 최대 ${n}개입니다.`,
    changing: '멤버십 변경이 진행 중입니다.',
    catchingUp: (names) =>
      `${appendKoreanParticle(names, '이/가')} 로그를 따라잡기를 기다립니다. 그 뒤에 투표권을 받습니다.`,
    cancel: '취소',
    jointConsensus: '공동 합의(joint consensus): 이전 구성과 새 구성 양쪽의 과반수가 필요합니다.',
    allVote: '모든 탭이 투표 노드입니다. 나중에 들어온 탭은 여기에 표시됩니다.',
    majorityGone: (here, all) =>
      `투표 노드 ${all}개 중 ${here}개만 접속해 있어 정족수 미달로 커밋할 수 없습니다. 닫힌 탭을 다시 여세요. 되살릴 수 없을 때만:`,
    unsafeRecovery: '남은 노드로 강제 복구(위험)',
    recovered: (name, last, committed) =>
      `강제 복구: ${last}번 엔트리까지 있던 ${name}의 로그에서 이어 갑니다. 그 뒤에 커밋된 엔트리는 유실되었습니다` +
      (committed < last
        ? `. ${appendKoreanParticle(formatEntryRange(committed + 1, last), '은/는')} 커밋되었는지 알 수 없습니다.`
        : '.'),
  },

  cluster: {
    title: '클러스터',
    restart: '재시작',
    perSecond: (n) => `초당 메시지 ${formatNumber(n)}개`,
    summarised: '너무 많아 하나씩 그리지 않습니다',
    scenarios: '시나리오',
    more: '시나리오',
    tooFew: '노드가 3개 이상 필요합니다.',
    links: '링크',
    asTable: '표로 보는 클러스터',
    legend: {
      eager: '메시지 중계(eager)',
      lazy: 'ID만 알림(lazy)',
      passive: (name) => `${name}의 예비 이웃(passive view)`,
      yes: '수락',
      no: '거절',
      lost: '유실',
      byzantine: '비잔틴',
    },
    lost: {
      cut: '링크 끊김',
      drop: '유실',
      'no-link': '링크 없음',
      overflow: '큐가 가득 참',
      crashed: '수신 노드 다운',
      'stale-run': '이 실행에 없는 수신 노드',
      'no-instance': '수신 프로세스 없음',
      unauthorised: '보낼 권한 없음',
      invalid: '잘못된 메시지',
      forged: '위조됨',
    },
    waitingFirst: '노드의 첫 보고를 기다립니다.',
  },

  events: {
    title: '이벤트',
    empty: '아직 이벤트가 없습니다.',
    times: (n) => `${formatNumber(n)}회`,
    sentences: {
      crashed: (me) => `${appendKoreanParticle(me, '이/가')} 다운되었습니다. 디스크는 그대로 남습니다.`,
      started: (me) => `${appendKoreanParticle(me, '이/가')} 빈 디스크로 시작했습니다.`,
      restarted: (me) => `${appendKoreanParticle(me, '이/가')} 재시작해 디스크에서 상태를 복구했습니다.`,
      stopped: (me) => `${appendKoreanParticle(me, '이/가')} 종료되었습니다.`,
      'snapshot:taken': (me, d) =>
        `${appendKoreanParticle(me, '이/가')} ${formatEventField(d, 'index')}번 엔트리까지의 스냅샷을 만들었습니다.`,
      'snapshot:sent': (me, d, name) =>
        `${appendKoreanParticle(me, '이/가')} ${name(formatEventField(d, 'peer'))}에게 스냅샷을 보냈습니다.`,
      'snapshot:installed': (me, d) =>
        `${appendKoreanParticle(me, '이/가')} ${formatEventField(d, 'index')}번 엔트리까지의 스냅샷을 설치했습니다.`,
      'snapshot:rejected': (me) => `${appendKoreanParticle(me, '이/가')} 스냅샷을 거절했습니다.`,
    },
    unknown: (me, code, data) => `${me}: ${code}${data === '' ? '' : ` (${data})`}`,
  },

  time: {
    clock: (pace) => `클러스터 시간, ${pace}`,
    now: '현재',
    sampled: (shown, all) => `${formatNumber(all)}개 중 ${formatNumber(shown)}개 표시`,
    label: '최근 노드 사이의 메시지. 시간은 아래로 흐릅니다',
    legend: '① = 이 시점의 이벤트 수',
    hint: '선을 가리키면 메시지 내용이 보입니다. 동그라미 속 숫자는 그 시점에 그 노드에서 일어난 이벤트 수입니다.',
  },

  inspector: {
    title: '노드',
    choose: '노드를 고르세요.',
    digest: '저장소 다이제스트',
    waiting: (name) => `${name}의 대기 항목`,
    nothingPending: '대기 중인 메시지나 타이머가 없습니다.',
    details: '전체 상태',
    count: (n) => `메시지 ${formatNumber(n)}개`,
    more: (n) => `외 ${formatNumber(n)}개`,
    from: (name) => `${name} 발신`,
    carries: (n) => (n === 0 ? '하트비트' : `엔트리 ${formatNumber(n)}개`),
    left: (left, all) => `${all} 중 ${left} 남음`,
    faultsFor: (name) => `${name} 노드에 장애 주입`,
  },

  faults: {
    clock: clockKo,
    crash: '다운시키기',
    restart: '재시작',
    isolate: '고립시키기',
    cutLink: '링크 끊기…',
    marks: { cut: '링크 끊김', delay: '지연', drop: '메시지 유실' },
    slow: (by) => `${by} 지연`,
    drop: (percent) => `${percent}% 유실`,
    to: '상대 노드',
    slowTitle: '이 노드가 주고받는 메시지를 지연시킵니다',
    dropTitle: '이 노드가 주고받는 메시지의 30%를 유실시킵니다',
    titles: { cut: '끊김', drop: '유실', delay: '지연', duplicate: '중복' },
    active: '적용 중인 장애',
    tabs: (n) => `탭 ${formatNumber(n)}개`,
    affected: (n) => (n === 0 ? '아직 적용된 메시지 없음' : `메시지 ${formatNumber(n)}개에 적용됨`),
    isCrashed: '다운된 노드입니다.',
    hasLeft: '방에서 나간 노드입니다.',
    tabClosed: '탭이 닫혔습니다. 탭을 다시 열면 재시작합니다.',
    alreadyCut: '이미 고립된 노드입니다.',
    notYours: '다른 탭의 노드는 호스트만 다운시킬 수 있습니다.',
    notAllowed: '호스트가 학생의 노드 조작을 허용하지 않았습니다.',
  },

  command: {
    title: (name) => `${name} 노드에서 명령 보내기`,
    ask: '명령 보내기',
    placeholder: 'put /class/a 42',
    send: '보내기',
    help: 'put, get, delete, list, cas /경로 이전값 새값, say 안녕',
    helpLong:
      'put /class/a 42 · get /class/a · cas /class/a 42 43 · delete /class/a · list /class · sync: 다음 읽기에 이전 쓰기가 모두 반영됨 · say 안녕: 로그 순서대로 원자적 브로드캐스트',
    pending: {
      paused: '대기: 일시정지 중',
      'no-majority': '대기: 정족수 미달',
      'on-its-way': '전송 중',
    },
    entry: (index) => `${formatNumber(index)}번 엔트리`,
    notFound: '값 없음',
    deleted: '삭제됨',
    didNotExist: '없는 경로',
    upToDate: '최신 상태',
    mismatch: (value) => `바꾸지 않음: 현재 값은 ${value}`,
    empty: '(비어 있음)',
    problems: {
      empty: '명령을 입력하세요. 예: put /class/a 42',
      unknown: '명령은 put, get, delete, cas, list, sync, say 중 하나로 시작합니다.',
      path: '/class/a 같은 경로를 입력하세요.',
      value: 'put에는 값이 필요합니다: put /class/a 42',
      cas: 'cas에는 이전 값과 새 값이 필요합니다: cas /class/a 42 43',
      extra: '경로 뒤의 내용을 지우세요.',
      number: '자릿수가 너무 많아 그대로 저장할 수 없는 수입니다. 따옴표 안에 쓰세요: "123".',
    },
  },

  myNode: {
    whereAmI: '내 노드 찾기',
    whereDone: '프로젝터 화면을 보세요.',
    learner: '내 노드는 학습자입니다',
    learnerText: '리더의 로그를 따라잡으면 투표 노드가 됩니다.',
    member: '내 노드는 그룹 멤버입니다',
    memberText: '그룹에 메시지를 브로드캐스트하고, 받은 메시지를 전달(deliver)합니다.',
    client: '내 노드는 클라이언트입니다',
    clientText: '투표는 하지 않습니다. 명령을 보내면 클러스터가 복제합니다.',
    voters: '투표 노드',
    crashed: '내 노드가 다운되었습니다',
    crashedText: '메모리는 잃었지만 디스크는 남아 있습니다. 재시작해서 무엇이 복구되는지 보세요.',
    nothing: '실행 중인 프로토콜이 없습니다',
    nothingText: (host) => `${appendKoreanParticle(host, '이/가')} 시작하기를 기다립니다.`,
    inbox: '수신 대기 메시지',
    faults: '내 노드에 장애 주입',
  },
};
