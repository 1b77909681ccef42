import type { panelsText } from './text.js';

export const panels: typeof panelsText.value = {
  choose: '패널',
  history: '복제 로그',
  nodes: { log: '노드별 로그', decision: '수락자 상태', broadcast: '전달된 메시지', custom: '상태와 출력' },
  messages: '메시지',
  events: '이벤트',
};
