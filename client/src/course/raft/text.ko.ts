import type { raftFigureText } from './text.js';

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
  role: (role, term) => `${roles.get(role) ?? role}, 임기 ${term}`,
  lastEntry: (index, term) => `마지막: 인덱스 ${index}, 임기 ${term}`,
  hadApplied: (command) => `${command} 이미 적용함`,
  granted: '찬성',
  alreadyVoted: '거절: 이미 투표함',
  logBehind: '거절: 로그가 뒤처짐',
  refused: '거절',
};
