import type { text } from './text.js';

export const equivocationScenario: typeof text.value = {
  label: '비밀 비잔틴 노드',
};
