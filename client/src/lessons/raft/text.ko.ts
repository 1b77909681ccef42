import type { raftFigureText } from './text.js';

const roles = new Map([
  ['leader', '리더'],
  ['candidate', '후보'],
  ['follower', '팔로워'],
]);

export const raftFigure: typeof raftFigureText.value = {
  role: (role, term) => `${roles.get(role) ?? role}, 임기 ${term}`,
  lastEntry: (index, term) => `마지막: 인덱스 ${index}, 임기 ${term}`,
  granted: '찬성',
  refused: '거절',
};
