import type * as english from './text.js';
import type {
  broadcastFigureText,
  paxosFigureText,
  pbftFigureText,
  raftFigureText,
  zabFigureText,
} from './text.js';

export const units: typeof english.unitsText.value = {
  introduction: { title: '들어가며', question: '두 클라이언트가 동시에 쓰면 사본에는 어떤 값이 남을까요?' },
  broadcast: { title: '브로드캐스트', question: '송신자가 전송 도중에 다운되면 누가 메시지를 받을까요?' },
  raft: { title: 'Raft', question: '네트워크가 갈라져 리더가 둘입니다. 다시 연결되면 어떻게 될까요?' },
  paxos: { title: 'Paxos', question: '제안자가 도중에 다운되면 그 값은 어떻게 될까요?' },
  multiPaxos: { title: 'Multi-Paxos', question: '리더의 시계가 느리게 가도 리더의 답을 믿을 수 있을까요?' },
  zab: { title: 'ZAB', question: '느린 팔로워가 있으면 ZooKeeper는 언제까지 기다릴까요?' },
  pbft: { title: 'PBFT', question: '프라이머리가 거짓말을 해도 나머지가 합의할 수 있을까요?' },
};

export const courseAssignments: typeof english.assignmentsText.value = {
  titles: {
    ping: '핑',
    'reliable-broadcast': '신뢰성 브로드캐스트',
    gossip: '메시지를 아끼는 가십',
    election: '리더 선출',
    raft: 'Raft',
    paxos: '단일 값 Paxos',
    bracha: 'Bracha의 비잔틴 브로드캐스트',
    pbft: 'PBFT',
  },
  stage: (title, number) => `${title} ${number}단계`,
};

export const broadcastFigure: typeof broadcastFigureText.value = {
  sender: '송신자',
  delivered: '전달됨',
  missed: '전달 안 됨',
  noRelay: '중계하지 않음',
  resent: '재전송',
  relay: (value) => `${value} 중계`,
  duplicate: '중복',
  suspects: (name) => `${name} 의심`,
  order: '순서',
  others: (count, total) => `그 밖의 탭: ${total}개 중 ${count}개에 전달됨`,
};

export const paxosFigure: typeof paxosFigureText.value = {
  wants: (value) => `원하는 값: ${value}`,
  chosen: (value) => `${value} 선택됨`,
  promised: (ballot) => `번호 ${ballot} 약속`,
  accepted: (ballot, value) => `(${ballot}, ${value}) 수락함`,
  acceptedNumber: (ballot) => `번호 ${ballot} 수락`,
  refusesLower: '작은 번호는 거절',
  noHigherPromise: '더 큰 번호를 약속한 적 없음',
  noPromise: '약속한 적 없음',
  adopts: (value, ballots) => `${value} 채택: ${ballots.join(' > ')}`,
  backsOff: '재시도 전 대기',
  proposer: '제안자',
  acceptor: '수락자',
  learner: '학습자',
  refused: (ballot, promised) => `거절: ${ballot} < ${promised}`,
};

const roles = new Map([
  ['leader', '리더'],
  ['candidate', '후보'],
  ['follower', '팔로워'],
]);

export const raftFigure: typeof raftFigureText.value = {
  election: {
    heartbeat: '하트비트\n타이머 초기화',
    timeLeft: (ms) => `${ms}ms 남음`,
    waited: (ms) => `타임아웃 ${ms}ms`,
    votedFor: (name) => `${name}에게 투표`,
    timedOut: '먼저 타임아웃',
    ownVote: (others) => (others === 0 ? '자기 표' : `자기 표 + ${others}`),
    formerLeader: (term) => `임기 ${term}의 리더였음`,
  },
  role: (role, term) => `${roles.get(role) ?? role}${term === 0 ? '' : `, 임기 ${term}`}`,
  lastEntry: (index, term) => `마지막: #${index}, t${term}`,
  hadApplied: (command) => `${command} 이미 적용함`,
  granted: '찬성',
  alreadyVoted: '거절: 이미 투표함',
  logBehind: '거절: 로그가\n뒤처짐',
  refused: '거절',
};

export const zabFigure: typeof zabFigureText.value = {
  epoch: (epoch) => `에포크 ${epoch}`,
};

export const pbftFigure: typeof pbftFigureText.value = {
  primary: '프라이머리',
  backup: '백업',
  request: '요청',
  reply: '응답',
  result: '결과',
  view: (view) => `뷰 ${view}`,
  voteNote: (quorum) => `원 안의 수: 일치하는 표(자기 표 포함). 정족수 ${quorum}표.`,
  prepareSum: (name, received) =>
    `${name}의 ${received + 2}표 = pre-prepare + 자기 표${received === 0 ? '' : ` + 받은 표 ${received}`}`,
  prepared: 'prepared',
  noQuorum: '표 부족',
  executed: '실행함',
};
