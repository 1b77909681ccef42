import type { text } from './text.js';

export const crashRaftLab: typeof text.value = {
  votedFor: (name) => `${name}에게 투표함`,
  notVoted: '투표 안 함',
  lastEntry: (index, term) => `마지막 엔트리 #${index}, t${term}`,
  previousEntry: (index, term) => `직전 엔트리 #${index}, t${term}`,
  timeOut: '지금 타임아웃',
};
