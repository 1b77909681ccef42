import { josa } from './josa.js';
import type {
  broadcastDetailEn,
  chatEn,
  deliveriesEn,
  notShownEn,
  panelsEn,
  recordEn,
  stepEn,
} from './lab.en.js';
import { num } from './sentence.js';

/** The views of what was written, in Korean. */
export const recordKo: typeof recordEn = {
  title: '쓰인 말',
  history: '흐름',
  nodes: '노드별',
  said: '나눈 말',
  together: '함께',
};

export const panelsKo: typeof panelsEn = {
  halves: '볼 것',
  messages: '메시지',
  events: '일어난 일',
  votes: '투표자',
  costs: '비용',
  leases: '리스',
};

/** Deliveries of every node, side by side, in Korean. */
export const deliveriesKo: typeof deliveriesEn = {
  title: '노드마다 전달된 순서',
  note: '나란히',
  empty: '아직 전달된 것이 없습니다.',
  verdict: (moved, missing) => {
    if (moved === 0 && missing === 0) return '모두 같습니다';
    const order = moved === 0 ? '' : `순서가 다른 것 ${moved}개`;
    const lost = missing === 0 ? '' : `전달되지 않은 것 ${missing}개`;
    return [order, lost].filter((part) => part !== '').join(' · ');
  },
  deliveredOf: (name) => `${name}에게서 전달됨`,
  moved: '여기서는 순서가 다름',
  repeated: '재시작 후 다시 전달됨',
  repeatedCount: (count) => `↻ 재시작 후 다시 전달된 것 ${num(count)}개`,
  notHere: '여기에는 전달되지 않음',
  missing: (name) => `${name}에 전달되지 않은 것`,
  from: (name) => `${name}에게서`,
  spread: (text, nodes, hops, copies) =>
    `“${text}”: 노드 ${num(nodes)}개, 최대 ${num(hops)}홉, 사본 ${num(copies)}개;`,
  redundancy: (more) => `중복도 ${Math.round(more * 100) / 100}`,
  spreadInPart: (text, nodes) => `“${text}”: 노드 ${num(nodes)}개; 이 탭이 모르는 사본이 있을 수 있습니다`,
};

/** A node's state under a broadcast protocol, in Korean. */
export const broadcastDetailKo: typeof broadcastDetailEn = {
  eager: '바로 전함',
  lazy: '소식만 알림',
  passive: '예비 노드',
  lost: '잃은 이웃',
  missing: '소식만 들은 메시지',
  incarnation: '재시작 번호',
  broadcast: '보낸 브로드캐스트',
  stored: '남을 위해 보관',
  held: '순서를 기다리는 메시지',
  linked: '링크',
  delivered: '전달됨',
};

/** Missing parts of the trace, in Korean. */
export const notShownKo: typeof notShownEn = {
  events: (count) => `표시되지 않은 이벤트 ${num(count)}개`,
  hint: '너무 많아 노드가 일부를 생략했거나, 이 페이지를 열기 전의 것입니다. 그래도 각 노드의 상태는 온전합니다.',
  verdict: '이 화면이 놓친 이벤트가 있어서 검사가 완전하지 않습니다.',
};

/** A line to everybody, in Korean. */
export const chatKo: typeof chatEn = {
  title: (name) => `${josa(name, '으로/로')} 모두에게 말하기`,
  placeholder: '안녕하세요',
  numbered: (count) => `1부터 ${count}까지 말하기`,
  numberedHint: '한꺼번에 모두에게 보냅니다. 다른 사람도 함께 눌러 순서를 비교해 보세요.',
};

/** One step at a time, in Korean. */
export const stepKo: typeof stepEn = {
  title: '한 단계씩',
  stopWhen: '멈출 때 고르기…',
  ruleBreaks: '규칙이 깨질 때',
  stops: (what) => `멈출 때: ${what}`,
  stopped: (what) => `멈춤: ${what}`,
  reasons: {
    question: '질문을 위해 모두 멈췄습니다',
    words: '모두 멈췄습니다: 양쪽에서 한마디씩 하세요',
  },
  milestones: { stand: '누군가 리더로 나설 때', lead: '누군가 리더가 될 때', commit: '말 하나가 확정될 때' },
  oneMoreKnows: '한 노드가 더 결정을 알 때',
  choose: '아래에서 기다리는 타이머나 메시지를 고르세요. 그것 하나만 일어납니다.',
  deliver: (kind) => `이 ${kind} 지금 전달하기`,
  lose: (kind) => `이 ${kind} 잃어버리기`,
  fire: (timer) => `${timer} 지금 울리기`,
};
