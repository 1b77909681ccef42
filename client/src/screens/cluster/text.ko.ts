import type { panelsText, resultsText } from './text.js';

export const panels: typeof panelsText.value = {
  viewSwitch: '보기',
  messages: '메시지',
  events: '이벤트',
};

export const results: typeof resultsText.value = {
  title: '로그',
  history: '복제 로그',
  nodes: '노드별 로그',
  deliveries: '전달된 메시지',
};
