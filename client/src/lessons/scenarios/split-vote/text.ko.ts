import type { text } from './text.js';

export const splitVoteScenario: typeof text.value = {
  label: '표 분산(split vote) 일으키기',
};
