import type { paxosFigureText } from './text.js';

export const paxosFigure: typeof paxosFigureText.value = {
  wants: (value) => `원하는 값: ${value}`,
  chosen: (value) => `${value} 선택됨`,
  promised: (ballot) => `${ballot}번 약속`,
  accepted: (ballot, value) => `${ballot}번 ${value} 수락`,
  acceptedNumber: (ballot) => `${ballot}번 수락`,
  proposer: '제안자',
  acceptor: '수락자',
  learner: '학습자',
  refused: (ballot, promised) => `거절: ${ballot} < ${promised}`,
};
