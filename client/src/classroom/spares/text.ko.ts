import type { sparesText } from './text.js';

export const spares: typeof sparesText.value = {
  moveNamed: (name) => `${name} 노드를 별도 탭으로`,
  unused: '지금은 쓰이지 않는 예비 노드입니다. 탭을 닫아도 됩니다.',
};
