import type { demoText } from './text.js';

export const demo: typeof demoText.value = {
  title: 'Raft 클러스터 시뮬레이션',
  instruction: 'Raft 시뮬레이션입니다. ×로 탭을 닫고, 닫힌 탭을 눌러 다시 열어 보세요.',
  close: (name) => `${name}의 탭 닫기`,
};
