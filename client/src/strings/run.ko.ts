import { apartKo } from './apart.ko.js';
import { beNodeKo } from './be-node.ko.js';
import { branchesKo } from './branches.ko.js';
import { broadcastStoryKo } from './broadcast-story.ko.js';
import { clockKo, leasesKo } from './clock.ko.js';
import { costsKo } from './costs.ko.js';
import { decisionStoryKo } from './decision-story.ko.js';
import { evidenceKo } from './evidence.ko.js';
import { exercisesKo } from './exercises.ko.js';
import { goneKo } from './gone.ko.js';
import { islandsKo } from './islands.ko.js';
import { josa } from './josa.js';
import { broadcastDetailKo, chatKo, deliveriesKo, notShownKo, panelsKo, recordKo, stepKo } from './lab.ko.js';
import { liesKo } from './lies.ko.js';
import { and } from './names.ko.js';
import { overlayKo } from './overlay.ko.js';
import { ballotsKo, proposeKo } from './paxos.ko.js';
import { protocolWordsKo, sequencesKo } from './protocol-words.ko.js';
import { questionsKo } from './questions.ko.js';
import { recordingsKo } from './recordings.ko.js';
import { rulesKo } from './rules.ko.js';
import type { RunStrings } from './run.en.js';
import { safetyKo } from './safety.ko.js';
import { sayKo } from './say.ko.js';
import { namesIn, num, sayers, text } from './sentence.js';
import { storyKo } from './story.ko.js';
import { togetherKo } from './together.ko.js';
import { unprovenKo } from './unproven.ko.js';

export const entries = (first: number, last: number): string =>
  first === last ? `${num(last)}번 항목` : `${num(first)}–${num(last)}번 항목`;

/** The same in Korean. */
export const runKo: RunStrings = {
  words: protocolWordsKo,
  sequences: sequencesKo,
  ballots: ballotsKo,
  lies: liesKo,
  leases: leasesKo,
  together: togetherKo,
  story: storyKo,
  decisionStory: decisionStoryKo,
  broadcastStory: broadcastStoryKo,
  questions: questionsKo,
  say: sayKo,
  islands: islandsKo,
  overlay: overlayKo,
  exercises: exercisesKo,
  beNode: beNodeKo,
  recordings: recordingsKo,
  branches: branchesKo,

  record: recordKo,
  panels: panelsKo,
  deliveries: deliveriesKo,
  broadcastDetail: broadcastDetailKo,
  evidence: evidenceKo,
  notShown: notShownKo,
  costs: costsKo,
  safety: safetyKo,
  apart: apartKo,
  gone: goneKo,
  serverOffline: {
    connected:
      '서버가 응답하지 않습니다. 서로 연결된 탭은 계속 동작하니, 이 탭을 닫거나 새로고침하지 마세요.',
    isolated:
      '서버가 응답하지 않아 다른 탭과 연결할 수 없습니다. 탭을 열어 두면 서버가 복구될 때 다시 연결됩니다.',
  },
  unproven: unprovenKo,
  rules: rulesKo,
  chat: chatKo,
  propose: proposeKo,
  step: stepKo,

  roles: {
    follower: '팔로워',
    'pre-candidate': '리더가 되려 함',
    candidate: '투표 요청 중',
    leader: '리더',
    primary: '프라이머리',
    backup: '백업',
    'view-change': '뷰 변경 중',
    learner: '학습자',
    client: '투표권 없음',
    member: '참여 중',
    preparing: '약속 요청 중',
    proposing: '제안 중',
    acceptor: '수락자',
    proposer: '제안자',
    looking: '리더 찾는 중',
    'prospective-leader': '리더 준비 중',
    leading: '리더',
    following: '팔로워',
    observing: '옵서버 (투표권 없음)',
  },
  standing: { learner: '학습자, 아직 투표권 없음', joining: '곧 투표', leaving: '투표권 내려놓는 중' },
  membership: {
    title: '투표자와 리더',
    letLead: (name) => `${name}에게 리더 맡기기`,
    takeVote: (name) => `${name}의 투표권 거두기`,
    replace: (gone, next) => `${gone} 대신 ${next}에게 투표권 주기`,
    giveVote: (name) => `${name}에게 투표권 주기`,
    leads: (name) => `${josa(name, '은/는')} 이미 리더입니다.`,
    tooFew: (n) => `장애를 견디려면 투표자가 ${n}명 필요합니다.`,
    tooMany: (n) => `투표자가 이미 최대인 ${n}명입니다.`,
    changing: '투표자를 바꾸는 중입니다.',
    catchingUp: (names) => `${josa(names, '을/를')} 기다립니다. 로그를 다 받아야 투표할 수 있습니다.`,
    callOff: '기다리지 않기',
    overlapping: '이전 투표자와 새 투표자가 겹칩니다. 잠시 양쪽 모두의 과반수가 필요합니다.',
    allVote: '모든 탭이 투표합니다. 나중에 오는 탭이 여기에 나옵니다.',
    majorityGone: (here, all) =>
      `투표자 ${all}명 중 ${here}명만 있습니다. 과반수가 없으면 아무것도 커밋되지 않습니다. 닫힌 탭을 다시 여세요. 영영 사라졌을 때만:`,
    startAnew: '남은 것으로 새로 시작 (안전하지 않음)',
    salvaged: (name, last, committed) =>
      `안전하지 않음: ${last}번 항목까지 있던 ${name}의 로그에서 이어 갑니다. 그 뒤에 커밋된 것은 잃었습니다` +
      (committed < last ? `. ${committed + 1}번부터 ${last}번까지는 커밋되었는지 아무도 모릅니다.` : '.'),
  },

  cluster: {
    title: '클러스터',
    noteBroadcast: '숫자는 전달된 메시지의 수입니다',
    halfWay: '중간에 멈추기',
    halfWayTitle: '이 탭의 노드가 보내다가, 나머지의 절반만 받았을 때 멈춥니다',
    halfWaySaid: '안녕',
    comeBack: '돌아오기',
    perSecond: (n) => `초당 메시지 ${num(n)}개`,
    summarised: '하나씩 그리기에는 너무 많습니다',
    setUp: '시나리오',
    more: '다른 것 해 보기',
    cutMajority: '리더를 소수 쪽에 남기기',
    splitVote: '표 갈라놓기',
    tooFew: '투표자가 셋은 있어야 합니다.',
    links: '연결',
    asTable: '표로 보는 클러스터',
    legend: {
      broadcast: '메시지를 나름',
      control: '메시지 없음',
      eager: '바로 전함',
      lazy: '소식만 알림',
      passive: (name) => `${name}의 예비 노드`,
      yes: '예',
      no: '아니요',
      lost: '유실',
      lies: '거짓말',
    },
    lost: {
      cut: '링크 끊김',
      drop: '버려짐',
      'no-link': '링크 없음',
      overflow: '대기열 가득',
      crashed: '받을 노드 꺼짐',
      'stale-run': '받을 노드에서 실행 중 아님',
      'no-instance': '받을 곳 없음',
      unauthorised: '보낼 권한 없음',
      invalid: '잘못됨',
      forged: '위조됨',
    },
    waitingFirst: '노드의 첫 소식을 기다립니다.',
  },

  logs: {
    promised: (ballot) => `≥ ${num(ballot)}`,
    promisedLong: (ballot) => `${num(ballot)}번보다 낮은 제안은 수락하지 않겠다고 약속했습니다`,
    promises: '≥ 약속한 제안 번호',
    solid: '실선: 커밋됨',
    dashed: '점선: 커밋 전',
    applied: '적용됨',
    matches: '일치',
    next: '다음에 보냄',
    own: '이 탭의 명령',
    entry: (index, reign) => `${num(index)}번 항목, ${reign}`,
    held: (n, of) => `로그 ${num(of)}개 중 ${num(n)}개에 있음`,
    command: (command) => `${command} (이 탭의 명령)`,
    unknown: '이 탭의 명령이 아님',
    choose: '항목 번호를 눌러 따라가 보세요.',
    follow: (index) => `${num(index)}번 항목 따라가기`,
    empty: '아직 항목이 없습니다.',
    fold: (first, last) => `${entries(first, last)} 접힘`,
    compacted: '스냅숏에 있음',
    cell: (index, reign, state) => `${index}번 항목, ${reign}, ${state}`,
    committed: '커밋됨',
    uncommitted: '커밋 전',
  },

  happened: {
    title: '방금 일어난 일',
    empty: '아직 아무 일도 없습니다.',
    times: (n) => `${num(n)}번`,
    said: {
      'role:leader': (me, d) => `${josa(me, '이/가')} 임기 ${text(d, 'reign')}의 리더가 되었습니다.`,
      'role:candidate': (me, d) =>
        `${josa(me, '이/가')} 임기 ${text(d, 'reign')}의 투표를 모두에게 요청합니다.`,
      'role:pre-candidate': (me) => `${josa(me, '은/는')} 리더의 소식이 없어 사전 투표를 요청합니다.`,
      'role:follower': (_, d, name) =>
        `${josa(and(namesIn(d, 'nodes', name)), '은/는')} 임기 ${text(d, 'reign')}에서 ${josa(name(text(d, 'leader')), '을/를')} 따릅니다.`,
      'role:primary': (me, d) => `${josa(me, '이/가')} 뷰 ${text(d, 'reign')}의 프라이머리입니다.`,
      'role:backup': (_, d, name) =>
        `${and(namesIn(d, 'nodes', name))}: 뷰 ${text(d, 'reign')}의 프라이머리는 ${name(text(d, 'leader'))}입니다.`,
      'slot:pre-prepared': (me, d, name) =>
        `${josa(and(sayers(me, d, name)), '이/가')} ${text(d, 'sequence')}번의 pre-prepare를 받아들였습니다. 다이제스트 ${text(d, 'digest')}.`,
      'slot:prepared': (me, d, name) =>
        `${text(d, 'sequence')}번이 ${and(sayers(me, d, name))}에서 prepared가 되었습니다: ${text(d, 'quorum')}개가 다이제스트 ${text(d, 'digest')}에 동의합니다.`,
      'slot:executed': (me, d, name) =>
        `${text(d, 'sequence')}번이 ${and(sayers(me, d, name))}에서 commit ${text(d, 'quorum')}개로 커밋되어 실행되었습니다.`,
      crashed: (me) => `${josa(me, '이/가')} 꺼졌습니다. 디스크에 쓴 것은 남습니다.`,
      started: (me) => `${josa(me, '이/가')} 빈 디스크로 시작했습니다.`,
      restarted: (me) => `${josa(me, '이/가')} 돌아와 디스크를 읽었습니다.`,
      stopped: (me) => `${josa(me, '이/가')} 종료되었습니다.`,
      'snapshot:taken': (me, d) =>
        `${josa(me, '이/가')} ${text(d, 'index')}번 항목까지 스냅숏을 만들었습니다.`,
      'snapshot:sent': (me, d, name) =>
        `${josa(me, '이/가')} ${name(text(d, 'peer'))}에게 스냅숏을 다 보냈습니다.`,
      'snapshot:installed': (me, d) =>
        `${josa(me, '이/가')} ${text(d, 'index')}번 항목까지 스냅숏을 설치했습니다.`,
      'snapshot:rejected': (me) => `${josa(me, '이/가')} 스냅숏을 거절했습니다.`,
    },
    unknown: (me, code, data) => `${me}: ${code}${data === '' ? '' : ` (${data})`}`,
  },

  time: {
    clock: (pace) => `실험실 시계, ${pace}`,
    now: '지금',
    sampled: (shown, all) => `${num(all)}개 중 ${num(shown)}개 그림`,
    label: '최근 노드 사이의 메시지. 시간은 아래로 흐릅니다',
    legend: '① = 이 순간에 일어난 일의 수',
    hint: '선을 가리키면 메시지를 읽을 수 있습니다. 동그라미 속 숫자는 그 노드에서 그때 “방금 일어난 일”의 수입니다.',
  },

  inspector: {
    title: '노드',
    choose: '노드를 고르세요.',
    digest: '저장소 해시',
    detail: {
      votedFor: '투표한 후보',
      durableIndex: '디스크에 쓴 항목',
      snapshotIndex: '스냅숏에 든 항목',
      pendingRequests: '처리 중인 요청',
    },
    waiting: (name) => `${name} 앞에 대기 중`,
    nothingWaits: '메시지도 타이머도 없습니다.',
    details: '상태 전체',
    count: (n) => `메시지 ${num(n)}개`,
    more: (n) => `그 밖에 ${num(n)}개`,
    from: (name) => `${name}에게서`,
    carries: (n) => (n === 0 ? '하트비트' : `항목 ${num(n)}개`),
    left: (left, all) => `${all} 중 ${left} 남음`,
    doTo: (name) => `${name} 노드에 장애 일으키기`,
  },

  timers: {
    election: '선거 타임아웃',
    heartbeat: '다음 하트비트',
    commit: '커밋 알림',
    retry: '재시도',
    view: '뷰 타이머',
    status: '상태 알림',
    fetch: '상태 요청',
    ballot: '제안 타이머',
    ask: '질문',
    forward: '넘기기',
    request: '기다리기',
  },

  faults: {
    clock: clockKo,
    crash: '끄기',
    restart: '다시 켜기',
    cutOff: '모두와 끊기',
    cutLink: '링크 끊기…',
    marks: { cut: '링크 끊김', delay: '느려짐', drop: '메시지를 버림' },
    slow: (by) => `${by} 느리게`,
    drop: (percent) => `${percent}% 버리기`,
    to: '상대 노드',
    slowTitle: '오가는 메시지가 더 오래 걸립니다',
    dropTitle: '오가는 메시지 열 중 셋이 사라집니다',
    titles: { cut: '끊김', drop: '버림', delay: '느림', duplicate: '두 번' },
    active: '걸려 있는 장애',
    tabs: (n) => `탭 ${num(n)}개`,
    touched: (n) => (n === 0 ? '아직 건드린 메시지 없음' : `메시지 ${num(n)}개를 건드림`),
    isCrashed: '꺼져 있습니다.',
    isLeft: '나갔습니다.',
    tabClosed: '탭이 닫혔습니다. 탭을 다시 열면 켜집니다.',
    alreadyCut: '이미 끊겨 있습니다.',
    notYours: '다른 탭입니다. 호스트만 끌 수 있습니다.',
    notAllowed: '지금은 호스트가 노드를 끄지 못하게 했습니다.',
  },

  command: {
    title: (name) => `명령 보내기 (${name} 노드에서)`,
    ask: '명령 보내기',
    placeholder: 'put /class/a 42',
    send: '보내기',
    help: 'put, get, delete, list, cas /경로 옛값 새값, say 안녕',
    helpLong:
      'put /class/a 42 · get /class/a · cas /class/a 42 43 · delete /class/a · list /class · sync: 다음에 읽는 값은 지금보다 오래되지 않음 · say 안녕: 로그 순서대로 모두에게',
    waits: {
      paused: '대기: 일시정지 중',
      'no-majority': '대기: 과반수가 없음',
      'on-its-way': '보내는 중',
    },
    entry: (index) => `${num(index)}번 항목`,
    nothing: '아무것도 없음',
    gone: '지움',
    wasNothing: '없던 것입니다',
    upToDate: '최신 상태',
    mismatch: (value) => `하지 않음: 지금 값은 ${value}`,
    empty: '(비어 있음)',
    problems: {
      empty: '명령을 쓰세요. 예: put /class/a 42',
      unknown: 'put, get, delete, cas, list, sync, say 가운데 하나로 시작합니다.',
      path: '다음에는 /class/a 같은 경로가 옵니다.',
      value: 'put에는 값이 필요합니다: put /class/a 42',
      cas: 'cas에는 옛 값과 새 값이 필요합니다: cas /class/a 42 43',
      extra: '경로 뒤에 다른 것이 있습니다.',
      number: '자릿수가 너무 많아 그대로 저장할 수 없는 수입니다. 따옴표 안에 쓰세요: "123".',
    },
  },

  mine: {
    whereAmI: '내 노드는 어디에 있나요?',
    whereDone: '앞 화면을 보세요.',
    learner: '당신은 학습자입니다',
    learnerText: '먼저 로그를 받습니다. 따라잡으면 투표합니다.',
    member: '함께 참여하고 있습니다',
    memberText: '모두에게 말하고, 다른 사람의 말을 듣습니다.',
    client: '당신은 클라이언트입니다',
    clientText: '투표하지는 않습니다. 단어를 말하면 몇 명이 꺼져도 클러스터가 간직합니다.',
    around: '투표하는 노드들',
    crashed: '이 노드는 꺼졌습니다',
    crashedText: '디스크에 쓴 것은 남아 있습니다. 다시 켜서 무엇이 돌아오는지 보세요.',
    nothing: '지금은 아무것도 실행되지 않습니다',
    nothingText: (host) => `앞을 보세요. ${josa(host, '이/가')} 시작합니다.`,
    inbox: '받은 메시지',
    faults: '내 장애',
  },
};
