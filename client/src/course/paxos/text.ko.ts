import type { paxosFigureText } from './text.js';

export const paxosFigure: typeof paxosFigureText.value = {
  wants: (value) => `원하는 값: ${value}`,
  chosen: (value) => `${value} 선택됨`,
  promised: (ballot) => `${ballot}번 약속`,
  accepted: (ballot, value) => `${ballot}번 ${value} 수락`,
  acceptedNumber: (ballot) => `${ballot}번 수락`,
  refusesLower: '낮은 번호 거절',
  noHigherPromise: '더 높은 약속 없음',
  noPromise: '약속한 적 없음',
  adopts: (value, ballots) => `${value} 채택: ${ballots.join(' > ')}`,
  backsOff: '재시도 전 대기',
  proposer: '제안자',
  acceptor: '수락자',
  learner: '학습자',
  refused: (ballot, promised) => `거절: ${ballot} < ${promised}`,
};
