import type { text } from './text.js';

export const crashRaftLab: typeof text.value = {
  vote: (term, name) => `임기 ${term} 투표: ${name ?? '없음'}`,
  lastEntry: (index, term) => `마지막 엔트리 #${index}, t${term}`,
  previousEntry: (index, term) => `직전 엔트리 #${index}, t${term}`,
  timeOut: '지금 타임아웃',
};
