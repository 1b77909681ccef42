import type { text } from './text.js';

export const byzantineScenarios: typeof text.value = {
  equivocation: '비밀 비잔틴 노드',
  silent: '몰래 침묵하는 노드',
  collusion: '공모하는 비잔틴 노드',
};
