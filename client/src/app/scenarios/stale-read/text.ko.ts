import type { text } from './text.js';

export const staleReadScenario: typeof text.value = {
  label: '리더의 시계 늦추기',
  title: '리더의 시계를 늦추고 고립시킨 뒤, 과반수 쪽에서 바꾼 값을 이전 리더에서 읽습니다',
  key: '점심',
  before: '피자',
  after: '불고기',
};
