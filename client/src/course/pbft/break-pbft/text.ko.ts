import type { text } from './text.js';

export const breakPbftLab: typeof text.value = {
  primary: '프라이머리',
  backup: '백업',
  showRole: '내 역할 보기',
  everyone: (request) => `모두: ${request}`,
  split: (name, request, other) => `${name}: ${request}\n나머지: ${other}`,
  from: '보낸 쪽',
  inbox: '내가 받은 메시지',
  cannotKnow: '알 수 없음',
  giveUp: '판정 없이 끝내기',
  figure: {
    quorums: '두 정족수',
    quorumFor: (request) => `${request} 정족수`,
    without: (name) => `${name} 제외`,
    votes: (count) => `${count >= 3 ? '✓' : '✗'} ${count}/3표`,
    inBoth: (count) => `양쪽 모두: ${count}개`,
    leaveOut: (request) => `${request} 정족수에서 뺄 레플리카:`,
    bestAttack: (count) => (count === 1 ? '혼자일 때 최선의 공격' : '둘일 때 최선의 공격'),
    votesTwice: '양쪽에 모두 투표',
    suppose: (count) => (count === 1 ? '비잔틴이 하나라면' : '비잔틴이 둘이라면'),
  },
  states: {
    proposed: '제안함',
    accepted: 'PREPARE 보냄',
    prepared: 'prepared',
    executed: '실행함',
    earlier: '뷰 0에서 수락함',
    preparedEarlier: '뷰 0에서 prepared',
  },
  reported: (count) => `prepared 요청 ${count === 0 ? '없음' : `${count}개`}`,
};
