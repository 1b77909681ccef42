import type { text } from './text.js';

export const agreeWithPaxosLab: typeof text.value = {
  send: (kind, ballot) => `${kind} ${ballot} 보내기`,
  slowClock: '시계 늦추기',
  read: '/lunch 읽기',
  acceptedIn: (ballot) => `${ballot}번 제안을 수락함`,
  noValue: '수락한 값 없음',
};
