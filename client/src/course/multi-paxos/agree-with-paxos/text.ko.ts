import type { text } from './text.js';

export const agreeWithPaxosLab: typeof text.value = {
  send: (kind, ballot) => `${kind} ${ballot} 보내기`,
  slowClock: '시계 늦추기',
  read: '/lunch 읽기',
  states: {
    promised: (ballot) => `${ballot}번에 약속`,
    noPromise: '약속 없음',
    accepted: (ballot) => `${ballot}번에서 수락`,
    noValue: '수락한 값 없음',
    learned: '학습함',
  },
  messages: { rejected: '거절', empty: '값 없음', report: (ballot, value) => `${ballot}번의 ${value}` },
};
