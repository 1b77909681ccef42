import type { groupResultsText } from './text.js';

export const groupResults: typeof groupResultsText.value = {
  showPicture: '그림 띄우기',
  malformedPicture: '이 그림은 표시할 수 없습니다.',
  doubtful: '확인 필요: 내보낸 그룹원 있음',
  predictions: '전체 예측',
  brokenBy: (count) => `${count}명이 어긴 규칙:`,
  byGroup: '그룹별 결과',
  reveal: '정답 공개',
  hasOutcome: '결과 공개 전',
  correct: '정답',
  wordedFor: (group) => `그룹 ${group}의 질문 기준`,
  revealed: '정답 확인함',
  noOutcome: '아직 결과 없음',
  noQuestion: '아직 질문까지 진행한 그룹이 없습니다.',
};
