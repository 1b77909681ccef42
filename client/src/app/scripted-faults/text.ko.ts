import type { text } from './text.js';

export const midBroadcastCrash: typeof text.value = {
  label: '전송 도중 다운시키기',
  title: '이 노드가 브로드캐스트하다가 일부 노드에만 보낸 채 다운됩니다',
  tooManyTabs: (limit) => `탭이 ${limit}개를 넘으면 가십 레슨을 이용하세요.`,
  message: '안녕',
};
