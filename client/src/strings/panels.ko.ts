import { formatNumber } from '../ui/text/sentence.js';
import type {
  broadcastStateFieldsEn,
  chatEn,
  deliveriesEn,
  logViewsEn,
  panelsEn,
  singleStepEn,
  traceGapsEn,
} from './panels.en.js';

/** Korean labels for the switch between showing one merged replicated log and each node's own log. */
export const logViewsKo: typeof logViewsEn = {
  title: '로그',
  history: '복제 로그',
  nodes: '노드별 로그',
  deliveries: '전달된 메시지',
  coordination: '접속 현황과 락',
};

/** Korean labels for the buttons that open the side panels. */
export const panelsKo: typeof panelsEn = {
  viewSwitch: '보기',
  messages: '메시지',
  events: '이벤트',
};

/** Korean text for the table that compares the messages delivered by each node. */
export const deliveriesKo: typeof deliveriesEn = {
  title: '노드별 전달 순서',
  note: '나란히 비교',
  empty: '아직 전달된 메시지가 없습니다.',
  verdict: (moved, missing) => {
    if (moved === 0 && missing === 0) return '모두 같습니다';
    const order = moved === 0 ? '' : `순서 다름 ${moved}개`;
    const lost = missing === 0 ? '' : `미전달 ${missing}개`;
    return [order, lost].filter((part) => part !== '').join(' · ');
  },
  deliveredFrom: (name) => `${name}의 메시지 전달 수`,
  moved: '여기서는 순서가 다름',
  repeated: '재시작 후 다시 전달됨',
  repeatedCount: (count) => `↻ 재시작 후 다시 전달 ${formatNumber(count)}개`,
  notHere: '여기에는 전달되지 않음',
  missing: (name) => `${name}에게 전달되지 않은 메시지`,
  from: (name) => `${name} 발신`,
  spread: (text, nodes, hops, copies) =>
    `“${text}”: 노드 ${formatNumber(nodes)}개, 최대 ${formatNumber(hops)}홉, 사본 ${formatNumber(copies)}개,`,
  redundancy: (more) => `중복도 ${Math.round(more * 100) / 100}`,
  spreadInPart: (text, nodes) =>
    `“${text}”: 노드 ${formatNumber(nodes)}개. 이 탭이 놓친 사본이 있을 수 있습니다`,
};

/** Korean labels for a node's state fields under a broadcast protocol. */
export const broadcastStateFieldsKo: typeof broadcastStateFieldsEn = {
  eager: '메시지 중계(eager)',
  lazy: 'ID만 알림(lazy)',
  passive: '예비 이웃(passive view)',
  lost: '끊긴 이웃',
  missing: 'ID만 받은 메시지',
  incarnation: '인카네이션',
  broadcast: '보낸 브로드캐스트',
  stored: '중계용으로 보관',
  held: '순서 대기 중',
  linked: '링크',
  delivered: '전달됨',
};

/** Korean text that warns that some of the nodes' trace events never reached this page. */
export const traceGapsKo: typeof traceGapsEn = {
  events: (count) => `표시되지 않은 이벤트 ${formatNumber(count)}개`,
  hint: '이벤트가 너무 많아 노드가 생략했거나, 이 페이지를 열기 전에 일어난 이벤트입니다. 각 노드의 상태는 빠짐없이 표시됩니다.',
  verdict: '이 화면이 놓친 이벤트가 있어서 검사가 완전하지 않습니다.',
};

/** Korean text for the box that broadcasts a typed message. */
export const chatKo: typeof chatEn = {
  title: (name) => `${name} 노드에서 브로드캐스트`,
  placeholder: '안녕하세요',
  numbered: (count) => `메시지 ${count}개 보내기`,
  numberedHint:
    '번호를 붙인 메시지를 연달아 브로드캐스트합니다. 두 노드에서 동시에 눌러 전달 순서를 비교해 보세요.',
};

/** Korean text for single-stepping and breakpoints. */
export const singleStepKo: typeof singleStepEn = {
  title: '한 단계씩 실행',
  pauseWhen: '자동 정지 조건…',
  invariantViolated: '불변식이 위반될 때',
  stops: (what) => `자동 정지: ${what}`,
  stopped: (what) => `일시정지: ${what}`,
  reasons: {
    poll: '설문을 위해 일시정지했습니다',
    commands: '일시정지: 양쪽 파티션에서 명령을 보내세요',
  },
  milestones: { candidacy: '선거가 시작될 때', lead: '리더가 선출될 때', commit: '명령이 커밋될 때' },
  valueLearned: '노드가 선택된 값을 학습할 때',
  choose: '아래에서 대기 중인 타이머나 메시지를 고르면 그 단계만 실행합니다.',
  deliver: (kind) => `이 ${kind} 지금 전달하기`,
  drop: (kind) => `이 ${kind} 유실시키기`,
  fire: (timer) => `${timer} 지금 발생시키기`,
};
