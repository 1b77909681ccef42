import type { sheetText } from './text.js';

export const teacherSheet: typeof sheetText.value = {
  duration: (full, short) => `${full}분을 잡으세요. 아래 표대로 생략하면 ${short}분입니다.`,
  howToSkip: (skip, move) => `생략하려면 메뉴에서 그룹은 ‘${skip}’, 진행자는 ‘${move}’ 버튼을 누르면 됩니다.`,
  columns: ['라운드', '시간(분)', '시간이 부족하면'],
  keep: '진행.',
  skip: '생략.',
  basis: ({ tap, readingPerScreen, talkingPerRound }) =>
    `터치 횟수와 대기 시간은 실수 없는 4인 그룹을 시뮬레이션해 잰 값입니다. 터치마다 ${tap}초, 화면마다 읽는 데 ${readingPerScreen}초, 라운드마다 대화에 ${talkingPerRound}초를 가정했습니다. 입장, 재시도, 전체 토론 시간은 따로 잡으세요.`,
  effort: (screens, { taps, waitSeconds }) => `화면 ${screens}개 · 터치 ${taps}번 · 대기 ${waitSeconds}초`,
  prediction: '예측:',
  solution: '풀이:',
  rules: '잘못 결정한 학생에게는 어긴 규칙을 보여 줍니다.',
  mistake: '흔한 실수:',
  discuss: '토론:',
  aim: '학습 목표:',
  lessonBasis: '설문과 토론, 실험을 포함한 시간입니다. 수업에서는 노드에 학생들의 이름이 붙습니다.',
  rehearseLesson: '혼자 레슨 연습하기',
  rehearse: '혼자 리허설하기',
};
