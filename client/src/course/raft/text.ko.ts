import type { raftFigureText } from './text.js';

const roles = new Map([
  ['leader', '리더'],
  ['candidate', '후보'],
  ['follower', '팔로워'],
]);

export const raftFigure: typeof raftFigureText.value = {
  election: {
    heartbeat: '하트비트',
    timeLeft: (ms) => `${ms}ms 남음`,
    waited: (ms) => `타임아웃 ${ms}ms`,
    votedFor: (name) => `${name}에게 투표`,
    votedForItself: '자신에게 투표',
    formerLeader: (term) => `임기 ${term}의 리더였음`,
  },
  role: (role, term) => `${roles.get(role) ?? role}, 임기 ${term}`,
  lastEntry: (index, term) => `마지막: 인덱스 ${index}, 임기 ${term}`,
  hadApplied: (command) => `${command} 이미 적용함`,
  granted: '찬성',
  refused: '거절',
};
