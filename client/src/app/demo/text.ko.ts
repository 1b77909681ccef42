import type { demoText } from './text.js';

export const demo: typeof demoText.value = {
  title: 'Raft 클러스터 시뮬레이션',
  instruction: '노드를 눌러 다운시키거나 재시작하세요.',
};
