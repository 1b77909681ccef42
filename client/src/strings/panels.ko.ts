import { formatNumber } from '../ui/text/sentence.js';
import type { chatEn, logViewsEn, panelsEn, singleStepEn, traceGapsEn } from './panels.en.js';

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

/** Korean text that warns that some of the nodes' trace events never reached this page. */
export const traceGapsKo: typeof traceGapsEn = {
  events: (count) => `표시되지 않은 이벤트 ${formatNumber(count)}개`,
  hint: '이벤트가 너무 많아 노드가 생략했거나, 이 페이지를 열기 전에 일어난 이벤트입니다. 각 노드의 상태는 빠짐없이 표시됩니다.',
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
  choose: '아래에서 대기 중인 타이머나 메시지를 고르면 그 단계만 실행합니다.',
  deliver: (kind) => `이 ${kind} 지금 전달하기`,
  drop: (kind) => `이 ${kind} 유실시키기`,
  fire: (timer) => `${timer} 지금 발생시키기`,
};
