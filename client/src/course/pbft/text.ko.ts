import type { pbftFigureText } from './text.js';

export const pbftFigure: typeof pbftFigureText.value = {
  primary: '프라이머리',
  backup: '백업',
  request: '요청',
  reply: '응답',
  result: '결과',
  view: (view) => `뷰 ${view}`,
  voteNote: (quorum) => `원 안의 수: 일치하는 표(자기 표 포함). 정족수 ${quorum}표.`,
  prepareSum: (name, received) => `${name}의 ${received + 2}표 = pre-prepare + 자기 표 + 받은 표 ${received}`,
  prepared: 'prepared',
  noQuorum: '표 부족',
  executed: '실행함',
};
